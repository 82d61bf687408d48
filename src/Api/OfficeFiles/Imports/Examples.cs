namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>The made-up rows of the sample files. Somebody will leave them in.</summary>
internal static class Examples
{
    public const string Mark = "Ví dụ";

    public static bool IsOne(string name) => name.Contains(Mark, StringComparison.OrdinalIgnoreCase);
}
