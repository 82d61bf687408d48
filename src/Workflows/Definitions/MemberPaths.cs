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
    public const string IsWoman = "member.isWoman";
    public const string Barred = "member.barred";
}
