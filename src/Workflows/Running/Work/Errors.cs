namespace Procedures.Running;

/// <summary>Error messages by field path, collected while a form is read.</summary>
internal sealed class Errors(IEnumerable<KeyValuePair<string, ImmutableArray<Text>>> found)
{
    private ImmutableSortedDictionary<string, ImmutableArray<Text>> byPath = found.ToImmutableSortedDictionary(
        pair => pair.Key,
        pair => pair.Value
    );

    public static Errors From(Steps.FormResult form) =>
        new(
            form.Errors.GroupBy(error => error.Path, error => error.Sentence)
                .Select(sentences => KeyValuePair.Create(sentences.Key, sentences.ToImmutableArray()))
        );

    public bool IsEmpty => byPath.IsEmpty;

    /// <summary>The ids of the fields that have an error, also in one of their rows.</summary>
    public ImmutableHashSet<string> Fields => [.. byPath.Keys.Select(FieldOf)];

    /// <summary>"tellers[0].member" belongs to the field "tellers".</summary>
    public static string FieldOf(string path) => path.Split('.', '[')[0];

    public bool Has(string path) => byPath.ContainsKey(path);

    public void Add(string path, Text sentence) =>
        byPath = byPath.SetItem(path, [.. byPath.GetValueOrDefault(path, []), sentence]);

    /// <summary>The first person whom the form names although they are barred.</summary>
    public PersonId? Barred { get; private set; }

    public void AddBar(string path, PersonId person, Text sentence)
    {
        Add(path, sentence);
        Barred ??= person;
    }

    public void Add(Errors others) => byPath = byPath.SetItems(others.byPath);

    public Errors Without(Func<string, bool> isIgnored) => new(byPath.Where(error => !isIgnored(error.Key)));

    public Refusal ToRefusal() =>
        Barred is null ? Refusal.Invalid(byPath) : Refusal.Invalid(byPath) with { Code = Refusal.SpeakFirst.Code };
}
