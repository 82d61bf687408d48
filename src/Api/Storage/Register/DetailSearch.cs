using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>Finds members by words in one of their details, ignoring case and diacritics.</summary>
/// <param name="Detail">the id of a known detail, or <see cref="AnyCustomColumn"/></param>
public sealed record DetailSearch(string Detail, string Words)
{
    /// <summary>Searches all of the office's own columns. The words may begin with a column's title.</summary>
    public const string AnyCustomColumn = "own";

    private readonly string folded = TextFolding.Fold(Words);

    public static IEnumerable<string> Choices => [.. MemberDetails.KnownIds, AnyCustomColumn];

    public static Text LabelOf(string detail) =>
        detail == AnyCustomColumn
            ? new("Cột do đơn vị tự đặt", "The office’s own columns")
            : MemberDetails.LabelOf(detail);

    internal bool Matches(DetailValues details) =>
        Detail == AnyCustomColumn
            ? details.OwnIds.Any(id => HasWords($"{MemberDetails.LabelOf(id).Vi} {details[id]}"))
            : HasWords(details[Detail]);

    private bool HasWords(string? text) => TextFolding.Fold(text).Contains(folded, StringComparison.Ordinal);
}
