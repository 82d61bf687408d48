using System.Collections.Immutable;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Opening cases and work items.</summary>
internal sealed partial class Run
{
    internal Decision Open(OpenCase open)
    {
        // a suggestion of the morning may name a cell that has merged since
        var successor = facts.Organisations.SuccessorAt(open.Organisation, Today);
        if (successor is { } cell && open.Subject.Kind != Subject.OrganisationKind)
            open = open with { Organisation = cell };
        var subject = Known(open.Subject, open.Organisation);
        RefuseUnless(
            facts.Organisations.Find(open.Organisation) is { } place
                && (
                    definition.SubjectKind == Subject.OrganisationKind
                    || OrganisationTypes.IsCell(facts.Organisations.TypeAt(place.Id, Today))
                ),
            Refusal.At(
                "organisation",
                "not-a-cell",
                new("Đề nghị chọn chi bộ mở hồ sơ.", "Choose the cell that opens the case.")
            )
        );
        if (subject is { Kind: Subject.Applicant, Facts.BirthDate: { } born } && WrongBirth(born) is { } wrong)
            RefuseUnless(false, Refusal.At("subject.birthDate", "invalid", wrong));
        Emit(
            new CaseOpened(
                open.Id,
                definition.Id,
                definition.VersionId,
                NumberOf(open),
                open.Organisation,
                subject,
                definition.Class,
                now,
                [.. definition.Dossier.Select(line => line.Code)]
            )
            {
                Occasion = OccasionOf(open, subject),
                Parent = open.Parent,
                HasCircle = definition.HasCircle,
            }
        );
        prefill = WithOpenersCommittee(open.Data);
        // a suggestion was made to a post that could start the case that morning, and it stays good for the day
        var isSuggested = open.Occasion is not null && by.Person is { } opener && !Excluded.Contains(opener);
        RefuseUnless(
            isSuggested || MayStart(),
            new Refusal(
                "may-not-start",
                "Đồng chí không được mở hồ sơ theo quy trình này tại tổ chức này.",
                "You may not open a case of this procedure in this organisation."
            )
        );
        if (
            facts.Competence.Refusal(definition.Matter, open.Organisation, Today, facts.Organisations, target =>
                IsTarget(target, Today)
            ) is
            { } elsewhere
        )
            throw new RefusedException(Refusal.At("subject", "kept-elsewhere", elsewhere));
        RefuseUnless(
            definition.Start.Daily is not { } daily || daily.Members.Holds(Values()),
            new Refusal(
                "not-eligible",
                "Quy trình này không áp dụng cho người này theo danh sách đảng viên.",
                "By the register this procedure does not apply to this person."
            )
        );
        if (open.IsPreview)
            return new Accepted(State, [], Nothing);
        foreach (var span in definition.Spans.Where(span => span.StartsAt is null))
            StartSpan(span, Values());
        Place(definition.First, 0, null);
        Settle();
        AwaitClosing();
        if (!State.IsClosed)
            WatchSanctions();
        if (!State.IsClosed)
            FollowMerger($"{facts.Organisations.NameOf(State.Organisation)} đã sáp nhập.");
        return Accept(Nothing);
    }

    /// <summary>Its own number, or that of the case that asks with a serial behind it.</summary>
    private string NumberOf(OpenCase open) =>
        open.Parent is { Given: { } given } parent && given.TryGetValue(AnswerDrawing.Number, out var asking)
            ? $"{asking.GetString()}-{Campaigns.ScopeKey.Of(parent.Row).Id}"
            : $"{definition.Prefix} {Today.Year}/{facts.NextCaseNumber(definition.Prefix, Today.Year):0000}";

    private System.Text.Json.JsonElement? prefill;

    private bool MayStart() =>
        by.Person is not { } person
        || definition.Start.Who.IsEmpty
        || definition.Start.Who.SelectMany(who => Assignees(who, null)).Any(one => one.Person == person);

    /// <param name="start">what the form starts with: a part that was voided is made anew from what it was</param>
    internal void OpenWorkItem(
        Token token,
        HumanStep step,
        Returned? returned,
        System.Text.Json.JsonElement? start = null
    )
    {
        var id = NextId();
        Emit(
            new WorkItemOpened(
                new WorkItem
                {
                    Id = id,
                    Step = step.Id,
                    Token = token.Id,
                    Assignees = Assignees(step, token),
                    OpenedAt = now,
                    OpenedOn = Today,
                    Returned = returned,
                    Bodies = BodiesFor(step),
                    Part = NextPartOf(step)?.Id,
                    Prefill = start ?? (State.Visits.IsEmpty ? prefill : null),
                    Together = RowOf(step, token),
                }
            )
        );
        prefill = null;
        // A step that came back to itself: what its deadline opened beside it hangs on the new work item.
        foreach (var side in State.Tokens.Values.Where(side => kept is { } before && side.Host == before))
            Emit(new TokenPlaced(side with { Host = id }));
        kept = null;
        StartDeadlineOf(id, step);
        RememberRows(id, step);
        if (step.DoneByItselfOn(new Look(this, step, State.WorkItems[id])) is { } day)
            Remember(day, Deadline.ByItself, State.WorkItems[id]);
    }

    internal void Await(Token token, WaitStep wait)
    {
        if (wait.Until.Of(Values()).Day is not { } day)
        {
            Park(token, $"Bước “{wait.Label.Vi}” chưa tính được ngày chờ.");
            return;
        }
        if (day <= Today)
        {
            EndSpans(wait.Id, Today, null);
            StartSpans(wait.Id, Values());
            Leave(token, WaitStep.Due, token.From);
            return;
        }
        Emit(
            new DeadlineChanged(
                new Deadline
                {
                    Id = NextId(),
                    Of = wait.Id,
                    IsSpan = false,
                    IsWait = true,
                    Token = token.Id,
                    Start = Today,
                    Due = day,
                    OriginalDue = day,
                    Next = Instant.StartOf(day),
                    Explanation = new($"Chờ đến ngày {day:dd/MM/yyyy}", $"Waits until {day:dd/MM/yyyy}"),
                },
                "started",
                null
            )
        );
    }

    /// <param name="row">what a mail for one row sees; null: one for all</param>
    private IEnumerable<Recipient> Told(Who who, OrganisationId? acting, IValues? row = null)
    {
        if (who is { Every: true, Role: { } role })
            return who.When?.Holds(Values()) == false
                ? []
                : EverySuch(who)
                    .SelectMany(place => Holders(role, place))
                    .Select(one => new Recipient(one.Person, one.Name, one.Role));
        // everybody whom rows of the case name, and not the first of them
        if (
            (who.Person ?? (who.Of is { } where && Places.IsPath(where) ? where : null)) is { } path
            && (row ?? Values()).At(path).Items is var named
            && (row is not null || named.Length > 1)
        )
            return who.When?.Holds(row ?? Values()) == false
                ? []
                : named
                    .Select(one => one.Whole)
                    .OfType<int>()
                    .Distinct()
                    .SelectMany(one =>
                        who.Person is null
                            ? facts.Organisations.Find(new OrganisationId(one)) is null
                                ? []
                                : Holders(who.Role!, new OrganisationId(one))
                                    .Select(holder => new Recipient(holder.Person, holder.Name, holder.Role))
                            : facts.HasAccount(new PersonId(one))
                                ?
                                [
                                    new Recipient(
                                        new PersonId(one),
                                        facts.Member(new PersonId(one), Today)?.Name ?? "",
                                        "person"
                                    ),
                                ]
                                : []
                    );
        if (who.Members is not { } of)
            return Assignees(who, acting).Select(one => new Recipient(one.Person, one.Name, one.Role));
        return who.When?.Holds(Values()) == false || PlaceOf(of, acting) is not { } place
            ? []
            : MembersOf(place, Today)
                .Where(one => one.Person != Concerned)
                .Select(one => new Recipient(one.Person, one.Name, "member"));
    }

    /// <summary>All cells, or all grassroots organisations, of the province or of a place in it.</summary>
    private IEnumerable<OrganisationId> EverySuch(Who who) =>
        facts
            .Organisations.WithinAt((who.Under is { } place ? PlaceOf(place) : null) ?? facts.Organisations.Root, Today)
            .Where(one =>
                facts.Organisations.TypeAt(one, Today) is var type
                && (who.Of == Places.Grassroots ? OrganisationTypes.IsGrassroots(type) : OrganisationTypes.IsCell(type))
            );

    internal void Notify(Token token, NoticeStep notice)
    {
        if (notice.Each is { } rows)
        {
            foreach (var row in Values().At(rows).Items.Select(item => Values().InRow(Condition.Row(item))))
                if (
                    notice
                        .To.SelectMany(who => Told(who, ActingBody(token), row))
                        .DistinctBy(one => one.Person)
                        .ToImmutableArray() is
                    { IsEmpty: false } asked
                )
                    Emit(
                        new NoticeSent(
                            notice.Id,
                            asked,
                            Merge.Fill(notice.Subject ?? notice.Label, row),
                            Merge.Fill(notice.Body ?? notice.Label, row)
                        )
                    );
            return;
        }
        var values = Values();
        ImmutableArray<Recipient> to =
        [
            .. notice.To.SelectMany(who => Told(who, ActingBody(token))).DistinctBy(one => one.Person),
        ];
        Emit(
            new NoticeSent(
                notice.Id,
                to,
                Merge.Fill(notice.Subject ?? notice.Label, values),
                Merge.Fill(notice.Body ?? notice.Label, values)
            )
        );
    }
}
