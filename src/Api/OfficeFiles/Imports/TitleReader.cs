using System.Text.RegularExpressions;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Steps;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>What one title means for a member of one cell.</summary>
public sealed record TitleMeaning(PartyTitle Title)
{
    public (string Role, OrganisationId At)? Post { get; init; }
    public Seat? Seat { get; init; }

    /// <summary>What to ask about the title. Null if it is clear.</summary>
    public ReadQuestion? Question { get; init; }

    /// <summary>The title matches no post or seat, and the question about it is unanswered.</summary>
    public bool IsUnknown { get; init; }
}

/// <summary>Finds the posts and seats that a member's titles name, each with its organisation.</summary>
/// <param name="answers">the user's answers to the questions of the import</param>
public sealed partial class TitleReader(
    OrganisationDirectory directory,
    DateOnly day,
    IReadOnlyDictionary<string, string> answers
)
{
    // a province's list repeats a few titles thousands of times
    private readonly Dictionary<string, PartyTitle[]> parsedTitles = [];

    public TitleMeaning[] Read(string titles, OrganisationId cell)
    {
        if (!parsedTitles.TryGetValue(titles, out var parts))
            parsedTitles[titles] = parts = [.. PartyTitle.Parse(titles)];
        return Array.ConvertAll(parts, title => Read(title, cell));
    }

    private TitleMeaning Read(PartyTitle title, OrganisationId cell)
    {
        var answer = answers.GetValueOrDefault(TitleQuestions.IdOf(title));
        var post = MemberWords.ParsePost(title.Words, directory.Roles);
        var seat = post is null ? title.FindSeat() : null;
        if ((post?.Level ?? seat?.Level) is not { } level)
            return ReadUnknown(title, cell, answer);
        // a plain cell has no clerk or organisation officer: they work for a committee
        if (
            post is (var role, PostLevel.Cell)
            && !directory.Roles.ListForType(directory.TypeAt(cell, day)).Contains(role)
        )
            level = PostLevel.Committee;

        var places = PlacesOf(title, level, cell);
        if (places.Length == 0)
            return ReadUnknown(title, cell, answer);
        var place = answer == TitleQuestions.Commune ? places[^1] : places[0];
        return new(title)
        {
            Post = post is null ? null : (post.Value.Role, place),
            Seat = seat is null ? null : new Seat(place, seat.Value.Body),
            Question = places.Length > 1 ? TitleQuestions.WhichCommittee(title) : null,
        };
    }

    private TitleMeaning ReadUnknown(PartyTitle title, OrganisationId cell, string? answer)
    {
        var meaning = new TitleMeaning(title)
        {
            Question = TitleQuestions.WhichBody(title, directory.Bodies),
            IsUnknown = answer is null,
        };
        if (answer is null || !directory.Bodies.IsKnown(answer))
            return meaning;
        var level = answer == Bodies.CellCommittee ? PostLevel.Cell : PostLevel.Committee;
        return PlacesOf(title, level, cell) is [var nearest, ..]
            ? meaning with
            {
                Seat = new(nearest, answer),
            }
            : meaning;
    }

    /// <summary>The organisations that the title can mean, the nearest first.</summary>
    private OrganisationId[] PlacesOf(PartyTitle title, PostLevel level, OrganisationId cell)
    {
        if (level == PostLevel.Cell)
            return [cell];
        if (level == PostLevel.Province)
            return [directory.Root];

        OrganisationId[] committees = [.. directory.AncestorsAt(cell, day).SkipLast(1)];
        if (committees.Length < 2)
            return committees;
        var matches = committees.Where(committee => Mentions(NameWithoutPrefix(committee)));
        if (CommuneTitle().IsMatch(title.Key))
            matches = matches.Append(committees[^1]);
        if (Mentions("bo phan"))
            matches = matches.Concat(OfType(OrganisationTypes.IsSectional));
        if (Mentions("co so"))
            matches = matches.Concat(OfType(OrganisationTypes.IsGrassroots));
        return matches.ToArray() is [var first, ..] ? [first] : committees;

        bool Mentions(string words) => $" {title.Key} ".Contains($" {words} ", StringComparison.Ordinal);

        IEnumerable<OrganisationId> OfType(Func<string, bool> fits) =>
            committees.Where(committee => fits(directory.TypeAt(committee, day)));
    }

    private string NameWithoutPrefix(OrganisationId committee) =>
        OrganisationNames.Key(directory.NameOf(committee)).Replace("dang bo ", "", StringComparison.Ordinal);

    [GeneratedRegex(
        @"(?:dang uy|dang bo|du|db|uy vien|duv|bch|chap hanh|btv|thuong vu|ubkt|kiem tra) (?:xa|phuong|dac khu)\b"
    )]
    private static partial Regex CommuneTitle();
}
