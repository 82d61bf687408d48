using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Designing;

/// <summary>A workflow from which a new procedure may begin.</summary>
public sealed record PatternView(string Id, JsonElement Definition);

/// <summary>The patterns that come with the program: <c>workflows/patterns</c>, each a procedure that works without changes.</summary>
[Singleton]
public sealed class Patterns(ShippedFiles files)
{
    private readonly Lazy<ImmutableArray<PatternView>> all = new(() =>
        [
            // an older folder may have none
            .. Directory.Exists(Path.Combine(files.Folder, "patterns"))
                ? Directory
                    .EnumerateFiles(Path.Combine(files.Folder, "patterns"), "*.json")
                    .Order(StringComparer.Ordinal)
                    .Select(Read)
                : [],
        ]
    );

    public ImmutableArray<PatternView> All => all.Value;

    private static PatternView Read(string file) =>
        new(Path.GetFileNameWithoutExtension(file), JsonElement.Parse(File.ReadAllText(file)));
}
