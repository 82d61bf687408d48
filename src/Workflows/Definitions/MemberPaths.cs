namespace Procedures.Definitions;

/// <summary>The paths about the member whom the current row names. Outside such a row they are about the subject.</summary>
internal static class MemberPaths
{
    public const string Name = "member.name";
    public const string Age = "member.age";
    public const string BirthDate = "member.birthDate";

    /// <summary>The date of birth as a text, as far as it is known: "1950" if the register has only the year.</summary>
    public const string BirthText = "member.birthText";
    public const string HasLeft = "member.hasLeft";
    public const string DiedOn = "member.diedOn";

    /// <summary>The day from which the years of membership count, after any recount.</summary>
    public const string YearsFrom = "member.yearsFrom";

    /// <summary>The years of the member's highest badge.</summary>
    public const string Badge = "member.badge";
    public const string IsWoman = "member.isWoman";
    public const string Barred = "member.barred";
}
