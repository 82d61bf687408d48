using Procedures.Campaigns;
using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>Opens the further cases that an outcome or event calls for.</summary>
internal sealed class Sequels(Run run) : RunPart(run)
{
    internal void Open(string step, ImmutableArray<Sequel> sequels, IValues values)
    {
        foreach (var sequel in sequels)
        foreach (
            var row in sequel.Each is { } path
                ? values.GetValue(path).Items.Select(item => values.InRow(Condition.AsRow(item)))
                : [values]
        )
            if (sequel.When?.Holds(row) != false && SubjectOf(sequel, row) is (var subject, var at))
                Emit(new OtherOpened(step, sequel.Procedure, at, subject, Launch.EvaluateAll(sequel.Data, row)));
    }

    private (Subject Subject, OrganisationId At)? SubjectOf(Sequel sequel, IValues values)
    {
        if (sequel.Of is not { } of)
            return (State.Subject, State.Organisation);
        if (of.Evaluate(values).Whole is not { } id)
            return null;
        if (Run.Effects.IsOrganisation(of, sequel.Each))
        {
            var organisation = new OrganisationId(id);
            var name = Facts.Organisations.NameOf(organisation);
            return (new Subject(Subject.OrganisationKind, null, organisation, name), organisation);
        }
        return Facts.Member(new PersonId(id), Today) is { } record
            ? (
                new Subject(Subject.Member, record.Id, null, record.Name) { Facts = SubjectFacts.From(record) },
                record.Cell
            )
            : null;
    }
}
