namespace Procedures.Organisations;

/// <summary>Capitalises people's names for papers, even if they were typed all in upper or lower case.</summary>
public static class PersonNames
{
    /// <summary>"NGUYỄN VĂN AN" and "nguyễn văn an" → "Nguyễn Văn An". A name in mixed case is taken as intended and is not changed.</summary>
    public static string Written(string name)
    {
        var large = name.Count(char.IsUpper);
        var small = name.Count(char.IsLower);
        return small == 0 && large > 1 || large == 0 && small > 0 ? Capitalised(name.Normalize()) : name;
    }

    /// <summary>Puts the first letter of each part in upper case and the others in lower case.</summary>
    public static string Capitalised(string name) => string.Create(name.Length, name, static (result, typed) =>
        {
            var begins = true;
            for (var i = 0; i < typed.Length; i++)
            {
                result[i] = begins ? char.ToUpperInvariant(typed[i]) : char.ToLowerInvariant(typed[i]);
                // a mark that has no composed form belongs to the letter before it: Pơ̆t
                var isMark = char.GetUnicodeCategory(typed[i]) == UnicodeCategory.NonSpacingMark;
                begins = !char.IsLetterOrDigit(typed[i]) && !isMark;
            }
        });
}
