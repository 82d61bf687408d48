using System.Collections.Concurrent;
using Procedures.Mails;
using Procedures.Organisations;
using Procedures.Rules;

namespace Procedures.Overrides;

/// <summary>The shipped files that an office may override: rules, competence, posts, templates of papers and emails.</summary>
/// <param name="Files">their texts by their path in the folder of the procedures: "rules/votes.json", "templates/ballot.html"</param>
public sealed class Shipped(IReadOnlyDictionary<string, string> Files)
{
    public static readonly Shipped None = new(ImmutableDictionary<string, string>.Empty);

    private readonly Lazy<RuleBook> rules = new(() =>
        RuleBook.LoadWith(
            ReadFolder(Files, "rules", ".json").Where(file => file.Name != "competence").Select(file => file.Text),
            Regulations.Load(ReadFolder(Files, "regulations", ".json").Select(file => file.Text))
        )
    );
    private readonly Lazy<CompetenceTable> competence = new(() => CompetenceTable.Load(Files["rules/competence.json"]));

    private readonly ConcurrentDictionary<
        OverrideKind,
        IReadOnlyDictionary<string, ImmutableArray<ContentPeriod>>
    > itemsByKind = new();

    public RuleBook Rules => rules.Value;
    public CompetenceTable Competence => competence.Value;
    public Regulations Regulations => Rules.Regulations;

    private readonly Lazy<IReadOnlyDictionary<string, MailTemplate>> mails = new(() =>
        ReadFolder(Files, "mails", ".json")
            .ToDictionary(file => file.Name, file => MailTemplate.Read(file.Name, file.Text))
    );
    private readonly Lazy<IReadOnlyDictionary<string, string>> templates = new(() =>
        ReadFolder(Files, "templates", ".html").ToDictionary(file => file.Name, file => file.Text)
    );

    /// <summary>The system's own emails by id.</summary>
    public IReadOnlyDictionary<string, MailTemplate> Mails => mails.Value;

    /// <summary>The texts of printed papers by name.</summary>
    public IReadOnlyDictionary<string, string> Templates => templates.Value;

    /// <summary>The items of a kind by key, read once.</summary>
    public IReadOnlyDictionary<string, ImmutableArray<ContentPeriod>> Read(OverrideKind kind) =>
        itemsByKind.GetOrAdd(kind, key => key.ReadShippedItems(this));

    /// <summary>The files of a folder by name, without their extension.</summary>
    public IEnumerable<(string Name, string Text)> ReadFolder(string folder, string extension) =>
        ReadFolder(Files, folder, extension);

    private static IEnumerable<(string Name, string Text)> ReadFolder(
        IReadOnlyDictionary<string, string> files,
        string folder,
        string extension
    ) =>
        files
            .Where(file =>
                file.Key.StartsWith(folder + "/", StringComparison.Ordinal)
                && file.Key.EndsWith(extension, StringComparison.Ordinal)
            )
            .OrderBy(file => file.Key, StringComparer.Ordinal)
            .Select(file => (file.Key[(folder.Length + 1)..^extension.Length], file.Value));
}
