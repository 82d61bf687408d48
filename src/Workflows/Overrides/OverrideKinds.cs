namespace Procedures.Overrides;

/// <summary>Every kind of content that an office may override, one line each.</summary>
public static class OverrideKinds
{
    /// <summary>The id of the kind that holds rule values.</summary>
    public const string Rule = Rules.RuleOverride.Kind;

    public static readonly ImmutableArray<OverrideKind> All =
    [
        new Rules.RuleKind(),
        new Organisations.CompetenceKind(),
        new Organisations.PostsKind(),
        new Organisations.BodiesKind(),
        new Papers.TemplateKind(),
        new Mails.MailKind(),
    ];

    public static OverrideKind? Find(string? id) => All.FirstOrDefault(kind => kind.Id == id);
}
