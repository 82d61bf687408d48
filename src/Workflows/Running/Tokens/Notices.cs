using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Sends the email of a notice step, and the engine's notices to assignees.</summary>
internal sealed class Notices(Run run) : RunPart(run)
{
    /// <param name="row">the row's values, if there is one email for each row; null: one email for all</param>
    private IEnumerable<Recipient> RecipientsOf(Who who, OrganisationId? acting, IValues? row = null)
    {
        if (who is { Every: true, Role: { } role })
            return who.When?.Holds(Values()) == false
                ? []
                : OrganisationsOf(who).SelectMany(place => Run.Routing.Holders(role, place)).Select(Recipient.From);
        // notifies everybody whom the rows name, not only the first
        if (
            (who.Person ?? (who.Of is { } where && Places.IsPath(where) ? where : null)) is { } path
            && (row ?? Values()).GetValue(path).Items is var named
            && (row is not null || named.Length > 1)
        )
            return who.When?.Holds(row ?? Values()) == false
                ? []
                : named
                    .Select(value => value.Whole)
                    .OfType<int>()
                    .Distinct()
                    .SelectMany(id =>
                        who.Person is null
                            ? HoldersAt(new OrganisationId(id), who)
                            : PersonOrElse(new PersonId(id), who, acting, row)
                    );
        if (who.Members is not { } of)
            return Run.Routing.Addressees(who, acting).Select(Recipient.From);
        return who.When?.Holds(Values()) == false || Run.Routing.PlaceOf(of, acting) is not { } place
            ? []
            : Run
                .RegisterValues.MembersOf(place, Today)
                .Where(member => member.Person != Concerned)
                .Select(member => new Recipient(member.Person, member.Name, "member"));
    }

    private IEnumerable<Recipient> HoldersAt(OrganisationId place, Who who) =>
        Facts.Organisations.Find(place) is null ? [] : Run.Routing.Holders(who.Role!, place).Select(Recipient.From);

    private IEnumerable<Recipient> PersonOrElse(PersonId person, Who who, OrganisationId? acting, IValues? row)
    {
        if (Facts.HasAccount(person))
            return [new Recipient(person, Facts.Member(person, Today)?.Name ?? "", Routing.AsPerson)];
        return who.OrElse is { } other ? RecipientsOf(other, acting, row) : [];
    }

    /// <summary>All cells, or all grassroots organisations, of the province or of a place in it.</summary>
    private IEnumerable<OrganisationId> OrganisationsOf(Who who) =>
        Facts
            .Organisations.WithinAt(
                (who.Under is { } place ? Run.Routing.PlaceOf(place) : null) ?? Facts.Organisations.Root,
                Today
            )
            .Where(organisation =>
                Facts.Organisations.TypeAt(organisation, Today) is var type
                && (who.Of == Places.Grassroots ? OrganisationTypes.IsGrassroots(type) : OrganisationTypes.IsCell(type))
            );

    /// <summary>Emails the assignees of all open tasks.</summary>
    internal void NotifyHandlers(string notice, Text subject, Text body)
    {
        var handlers = State.WorkItems.Values.SelectMany(item => item.Assignees);
        Emit(new NoticeSent(notice, Recipient.FromAssigneesAsHandlers(handlers), subject, body));
    }

    internal void Notify(Token token, NoticeStep notice)
    {
        if (notice.Each is { } rows)
            foreach (var row in Values().GetValue(rows).Items)
                Send(token, notice, Values().InRow(Condition.AsRow(row)));
        else
            Send(token, notice, row: null);
    }

    private void Send(Token token, NoticeStep notice, IValues? row)
    {
        var recipients = notice
            .To.SelectMany(who => RecipientsOf(who, Run.Routing.ActingBody(token), row))
            .DistinctBy(recipient => recipient.Person)
            .ToImmutableArray();
        if (row is not null && recipients.IsEmpty)
            return;
        var values = row ?? Values();
        var subject = Merge.Fill(notice.Subject ?? notice.Label, values);
        var body = Merge.Fill(notice.Body ?? notice.Label, values);
        Emit(new NoticeSent(notice.Id, recipients, subject, body));
    }
}
