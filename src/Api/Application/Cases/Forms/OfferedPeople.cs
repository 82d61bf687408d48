using Procedures.Api.Application.Shared.Viewing;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Api.Application.Cases.Forms;

/// <summary>The people whom a task lists: the options of its member fields, its roll, and those who count in its vote.</summary>
internal static class OfferedPeople
{
    /// <summary>Returns the offer in which every namesake has a note after the name.</summary>
    public static async Task<Offer> MarkAsync(this Namesakes namesakes, Offer offer, ViewContext context) =>
        (await namesakes.MarkAsync([offer], context))[0];

    /// <summary>The rows of one sheet are marked together, so a person has the same note in each.</summary>
    public static async Task<IReadOnlyList<Offer>> MarkAsync(
        this Namesakes namesakes,
        IReadOnlyList<Offer> offers,
        ViewContext context
    )
    {
        var names = await namesakes.AmongAsync(offers.SelectMany(PeopleIn), context.Viewer, context.Language);
        return names.HasNamesakes ? [.. offers.Select(offer => MarkNamesakes(offer, names))] : offers;
    }

    private static IEnumerable<(PersonId Person, string Name)> PeopleIn(Offer offer)
    {
        foreach (var option in MemberPaths(offer).SelectMany(path => offer.Options[path]))
            if (PersonOf(option) is { } person)
                yield return (person, DistinctNames.NameIn(option.Label.Vi));
        foreach (var row in (offer.Sheet?.Rows ?? []).SelectMany(list => list.Rows))
            if (row.Person is { } person)
                yield return (person, row.Name);
        foreach (var voter in offer.Vote?.Base.Counted ?? [])
            yield return (voter.Member, voter.Name);
        foreach (var voter in offer.Vote?.Base.Excluded ?? [])
            yield return (voter.Member, voter.Name);
    }

    /// <summary>The paths of the member fields and member columns that have options.</summary>
    private static IEnumerable<string> MemberPaths(Offer offer) =>
        MemberPaths(offer.Step?.Fields ?? []).Where(offer.Options.ContainsKey);

    private static IEnumerable<string> MemberPaths(ImmutableArray<Field> fields)
    {
        var topLevel = fields.Where(field => field.Type == FieldType.Member).Select(field => field.Id);
        var columns =
            from repeat in fields
            from column in repeat.Fields
            where column.Type == FieldType.Member
            select $"{repeat.Id}.{column.Id}";
        return topLevel.Concat(columns);
    }

    private static PersonId? PersonOf(FieldOption option) =>
        int.TryParse(option.Id, CultureInfo.InvariantCulture, out var id) ? new PersonId(id) : null;

    private static Offer MarkNamesakes(Offer offer, DistinctNames names)
    {
        var options = offer.Options;
        foreach (var path in MemberPaths(offer))
            options = options.SetItem(path, [.. offer.Options[path].Select(option => MarkNamesakes(option, names))]);
        return offer with { Options = options, Sheet = offer.Sheet is { } sheet ? MarkNamesakes(sheet, names) : null };
    }

    /// <summary>Marks the options of the member fields of a form that is not a task's.</summary>
    public static FieldOption MarkNamesakes(
        FieldOption option,
        string path,
        IEnumerable<Field> fields,
        DistinctNames names
    ) => MemberPaths([.. fields]).Contains(path) ? MarkNamesakes(option, names) : option;

    private static FieldOption MarkNamesakes(FieldOption option, DistinctNames names) =>
        PersonOf(option) is { } person
            ? new(option.Id, new(names.GetName(person, option.Label.Vi), names.GetName(person, option.Label.En)))
            : option;

    private static OfferedSheet MarkNamesakes(OfferedSheet sheet, DistinctNames names)
    {
        var lists = sheet.Rows.Select(list =>
            list with
            {
                Rows = [.. list.Rows.Select(row => MarkNamesakes(row, names))],
            }
        );
        var vote = sheet.Vote is { } due ? due with { Base = MarkNamesakes(due.Base, names) } : null;
        return sheet with { Rows = [.. lists], Vote = vote };
    }

    private static OfferedRow MarkNamesakes(OfferedRow row, DistinctNames names) =>
        row.Person is { } person ? row with { Name = names.GetName(person, row.Name) } : row;

    private static VoteBase MarkNamesakes(VoteBase voters, DistinctNames names) =>
        voters with
        {
            Counted =
            [
                .. voters.Counted.Select(voter => voter with { Name = names.GetName(voter.Member, voter.Name) }),
            ],
            Excluded =
            [
                .. voters.Excluded.Select(voter => voter with { Name = names.GetName(voter.Member, voter.Name) }),
            ],
        };
}
