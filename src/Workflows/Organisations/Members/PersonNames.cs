namespace Procedures.Organisations;

/// <summary>Capitalises people's names for papers, even if they were typed all in upper or lower case.</summary>
public static class PersonNames
{
    /// <summary>"NGUYỄN VĂN AN" and "nguyễn văn an" → "Nguyễn Văn An". A name in mixed case is taken as intended and is not changed.</summary>
    public static string FixCapitalisation(string name)
    {
        var upperCount = name.Count(char.IsUpper);
        var lowerCount = name.Count(char.IsLower);
        return lowerCount == 0 && upperCount > 1 || upperCount == 0 && lowerCount > 0
            ? Capitalised(name.Normalize())
            : name;
    }

    /// <summary>Puts the first letter of each part in upper case and the others in lower case.</summary>
    public static string Capitalised(string name) => string.Create(name.Length, name, static (result, typed) =>
        {
            var startsWord = true;
            for (var i = 0; i < typed.Length; i++)
            {
                result[i] = startsWord ? char.ToUpperInvariant(typed[i]) : char.ToLowerInvariant(typed[i]);
                // a mark that has no composed form belongs to the letter before it: Pơ̆t
                var isMark = char.GetUnicodeCategory(typed[i]) == UnicodeCategory.NonSpacingMark;
                startsWord = !char.IsLetterOrDigit(typed[i]) && !isMark;
            }
        });
}
