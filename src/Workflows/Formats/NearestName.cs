namespace Procedures.Formats;

/// <summary>Guesses which name a misspelt one stands for.</summary>
internal static class NearestName
{
    /// <summary>Returns null if no name is near.</summary>
    /// <param name="isStrict">only a small typing mistake counts</param>
    public static string? Find(string written, IEnumerable<string> names, bool isStrict)
    {
        var lower = written.ToLowerInvariant();
        var near =
            from name in names
            let allowed = isStrict ? 1 + name.Length / 10 : 1 + name.Length / 3
            where Math.Abs(name.Length - lower.Length) <= allowed
            let edits = EditDistance(lower, name.ToLowerInvariant())
            where edits <= allowed && edits < name.Length
            orderby edits
            select name;
        return near.FirstOrDefault();
    }

    /// <summary>How many letters must be added, dropped, replaced or swapped with their neighbour.</summary>
    private static int EditDistance(string from, string to)
    {
        var edits = new int[from.Length + 1, to.Length + 1];
        for (var i = 0; i <= from.Length; i++)
        for (var j = 0; j <= to.Length; j++)
        {
            if (i == 0 || j == 0)
            {
                edits[i, j] = i + j;
                continue;
            }
            var replaced = edits[i - 1, j - 1] + (from[i - 1] == to[j - 1] ? 0 : 1);
            var addedOrDropped = Math.Min(edits[i - 1, j], edits[i, j - 1]) + 1;
            edits[i, j] = Math.Min(replaced, addedOrDropped);
            var isSwap = i > 1 && j > 1 && from[i - 1] == to[j - 2] && from[i - 2] == to[j - 1];
            if (isSwap)
                edits[i, j] = Math.Min(edits[i, j], edits[i - 2, j - 2] + 1);
        }
        return edits[from.Length, to.Length];
    }
}
