namespace Procedures.Rules;

/// <summary>One edition of a regulation. A later edition replaces it.</summary>
/// <param name="From">the first day in force; null: its date</param>
public sealed record Generation(string Type, string Number, DateOnly Date, string Issuer, DateOnly? From)
{
    public DateOnly FirstDay => From ?? Date;

    public LegalBasis AsBasis(string? article) => new(Type, Issuer, Number, Date, article, null);
}

/// <summary>Knows which text of a regulation replaced which.</summary>
public sealed class Regulations
{
    public static readonly Regulations None = new([]);

    /// <summary>The generations of each regulation, oldest first.</summary>
    private readonly Generation[][] regulations;

    /// <summary>The same, by the number and date of each generation. Every lookup of a rule value asks.</summary>
    private readonly Dictionary<(string Number, DateOnly Date), Generation[]> byGeneration = [];

    private Regulations(Generation[][] regulations)
    {
        this.regulations = regulations;
        foreach (var generations in regulations)
        foreach (var generation in generations)
            byGeneration.TryAdd((generation.Number, generation.Date), generations);
    }

    /// <summary>Reads files that list the generations under the name of each regulation.</summary>
    public static Regulations Load(IEnumerable<string> jsonTexts) =>
        new([
            .. jsonTexts.SelectMany(json =>
                JsonSerializer.Deserialize<Dictionary<string, Generation[]>>(json, JsonSerializerOptions.Web)!.Values
            ),
        ]);

    /// <summary>
    /// Finds the regulation with an edition that matches, and returns its edition in force on the date.
    /// </summary>
    /// <returns>Null if no regulation has such a generation, or none is in force yet.</returns>
    public Generation? InForce(Func<Generation, bool> isNamed, DateOnly day) =>
        regulations
            .FirstOrDefault(generations => generations.Any(isNamed))
            ?.LastOrDefault(generation => generation.FirstDay <= day);

    /// <summary>Returns the later text that is in force on the day in place of a basis, or null.</summary>
    public Generation? Replacing(LegalBasis? basis, DateOnly day)
    {
        if (basis is null || !byGeneration.TryGetValue((basis.Number, basis.Date), out var generations))
            return null;
        var inForce = Array.FindLast(generations, generation => generation.FirstDay <= day);
        return inForce?.Date > basis.Date ? inForce : null;
    }
}
