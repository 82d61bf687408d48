namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Recognises the example rows of the sample files, because some users will not delete them.</summary>
internal static class Examples
{
    public const string Mark = "Ví dụ";

    public static readonly string[] People = [$"Nguyễn Văn {Mark}", $"Trần Thị {Mark}", $"Siu {Mark}"];

    /// <summary>Only the whole name counts: a member's own name may hold the same syllables.</summary>
    public static bool IsPerson(string name) => People.Contains(name, StringComparer.OrdinalIgnoreCase);

    public static bool IsOrganisation(string name) => name.Contains(Mark, StringComparison.OrdinalIgnoreCase);
}
