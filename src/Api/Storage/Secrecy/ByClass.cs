namespace Procedures.Api.Storage.Secrecy;

/// <summary>Rows by their class, as SQL asks for them: <c>w.{ByClass.Open}</c>. Every table that has a class names its column so. Cases are read through <see cref="CaseRows"/>.</summary>
internal static class ByClass
{
    /// <summary>Whoever sees the organisation may know of them.</summary>
    public static readonly string Open = $"class < {(int)Procedures.Definitions.NeedToKnow.From}";

    /// <summary>Only their circle knows of them.</summary>
    public static readonly string NeedToKnow = $"class >= {(int)Procedures.Definitions.NeedToKnow.From}";
}
