using System.Collections.Frozen;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Application.Access;

/// <summary>Rejects passwords that are too short or easy to guess.</summary>
internal static class Passwords
{
    public const int MinLength = 12,
        MaxLength = 200;

    private static readonly FrozenSet<string> CommonWords = ReadCommonWords();

    /// <summary>Why a password is not good enough; null when it is.</summary>
    public static Text? FaultOf(string password, string userName, string name)
    {
        password = Credentials.Normalized(password);
        if (password.Length < MinLength)
            return new(
                $"Mật khẩu cần ít nhất {MinLength} ký tự: càng dài càng khó đoán. Một câu ngắn dễ nhớ là tốt.",
                $"Use at least {MinLength} characters. Longer passwords are harder to guess, so a short "
                    + "sentence works well."
            );
        if (password.Length > MaxLength)
            return new(
                $"Mật khẩu dài nhất {MaxLength} ký tự.",
                $"The password cannot be longer than {MaxLength} characters."
            );
        if (password.Distinct().Count() < 5)
            return new(
                "Mật khẩu lặp lại vài ký tự nên dễ đoán.",
                "The password repeats a few characters and is easy to guess."
            );
        var letters = string.Concat(TextFolding.Fold(password).Where(char.IsAsciiLetter));
        // digits and symbols around common words do not help
        if (letters.Length > 0 && HasOnlyCommonWords(letters))
            return new(
                "Mật khẩu là một từ hay dùng, thêm số hoặc ký hiệu vẫn dễ đoán.",
                "This password is a common word, which is easy to guess even with numbers or symbols added."
            );
        if (letters.Length < 3 && IsDigitSequence(password))
            return new(
                "Mật khẩu là một dãy số liền nhau nên dễ đoán.",
                "This password is a sequence of digits and is easy to guess."
            );
        var ownNames = new[]
        {
            string.Concat(TextFolding.Fold(userName).Where(char.IsAsciiLetter)),
            string.Concat(TextFolding.Fold(name).Where(char.IsAsciiLetter)),
        };
        return ownNames.Any(word =>
            word.Length > 3
            && letters.Replace(word, "", StringComparison.Ordinal).Length < 3
            && letters.Contains(word, StringComparison.Ordinal)
        )
            ? new("Mật khẩu không được là tên của đồng chí.", "The password must not be your name.")
            : null;
    }

    private static bool HasOnlyCommonWords(string letters)
    {
        // the lengths of the prefixes that consist only of common words
        HashSet<int> reached = [0];
        for (var end = 1; end <= letters.Length; end++)
            if (reached.Any(start => CommonWords.Contains(letters[start..end])))
                reached.Add(end);
        return reached.Contains(letters.Length);
    }

    /// <summary>Whether the digits form a sequence, such as 123456789012 or 987654321098.</summary>
    private static bool IsDigitSequence(string password)
    {
        var digits = password.Where(char.IsAsciiDigit).Select(letter => letter - '0').ToArray();
        var steps = digits.Zip(digits.Skip(1), (a, b) => (b - a + 10) % 10).Distinct().ToArray();
        return digits.Length >= password.Length - 2 && steps is [0 or 1 or 9];
    }

    private static FrozenSet<string> ReadCommonWords()
    {
        using var stream = typeof(Passwords).Assembly.GetManifestResourceStream("known-passwords")!;
        using var reader = new StreamReader(stream);
        return reader
            .ReadToEnd()
            .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .ToFrozenSet();
    }
}

/// <summary>Names to sign in with: nguyen van an → annv.</summary>
public static class UserNames
{
    public const int MinLength = 3,
        MaxLength = 50;

    public static bool IsValid(string userName) =>
        userName.Length is >= MinLength and <= MaxLength
        && char.IsAsciiLetterLower(userName[0])
        && userName.All(letter =>
            char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter) || letter is '.' or '-' or '_'
        );

    /// <summary>Returns the name, with a number appended if it is taken. Adds the result to the taken names.</summary>
    public static string Reserve(string wanted, ISet<string> taken)
    {
        var free = wanted;
        for (var n = 2; !taken.Add(free); n++)
            free = wanted + n.ToString(CultureInfo.InvariantCulture);
        return free;
    }

    /// <summary>The given name and the first letters of the others, as offices do.</summary>
    public static string Suggest(string name)
    {
        var words = name.Split()
            .Select(word => string.Concat(TextFolding.Fold(word).Where(char.IsAsciiLetterOrDigit)))
            .Where(word => word.Length > 0)
            .ToArray();
        if (words.Length == 0)
            return "nguoidung";
        var givenName = words[^1];
        var initials = string.Concat(words[..^1].Select(word => word[0]));
        var userName = char.IsAsciiLetter(givenName[0]) ? givenName + initials : initials + givenName;
        if (userName.Length == 0 || !char.IsAsciiLetter(userName[0]))
            userName = "nd" + userName;
        return userName.Length < MinLength
            ? userName.PadRight(MinLength, 'x')
            : userName[..Math.Min(userName.Length, MaxLength - 3)];
    }
}
