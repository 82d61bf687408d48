namespace Procedures.Api.Storage.Schema;

/// <summary>
/// SQL conditions on a row's class: <c>w.{ByClass.Unrestricted}</c>. Every table with a class uses the same column name. Cases are read through
/// <see cref="CaseRows"/>.
/// </summary>
internal static class ByClass
{
    /// <summary>Rows that anybody who sees the organisation may know of.</summary>
    public static readonly string Unrestricted =
        $"class < {(int)Procedures.Definitions.NeedToKnow.LowestRestrictedClass}";

    /// <summary>Restricted rows, which only the people with access may see.</summary>
    public static readonly string NeedToKnow =
        $"class >= {(int)Procedures.Definitions.NeedToKnow.LowestRestrictedClass}";
}
