using Procedures.Checks;
using Procedures.Steps;

namespace Procedures.Overrides;

/// <summary>
/// A kind of shipped content that an office may override: rule values, competence, posts, templates, emails. A kind lists its items,
/// describes them in words and defines their form. The table, the audit log, the pages, the preview, the export file and the list after an
/// upgrade are shared by all kinds.
/// </summary>
public abstract class OverrideKind
{
    /// <summary>The kind's id in the table, the export file and URLs: "rule".</summary>
    public abstract string Id { get; }

    /// <summary>The name of the list: "Giá trị quy định".</summary>
    public abstract Text Name { get; }

    /// <summary>The label of the button that adds an item: "Thêm chức danh". Null if an office can only override existing items.</summary>
    public virtual Text? New => null;

    /// <summary>
    /// The variants of a new item, if its form depends on one. The chosen id serves as the key until the item has one. If empty, there is
    /// one form and the key is "".
    /// </summary>
    public virtual ImmutableArray<FieldOption> Variants => [];

    /// <summary>Whether an item has a first day and a legal basis. An email's text has no basis.</summary>
    public virtual bool HasBasis => true;

    /// <summary>Returns the shipped items by key, each with its periods ordered by first day.</summary>
    public abstract IReadOnlyDictionary<string, ImmutableArray<ContentPeriod>> ReadShippedItems(Shipped files);

    /// <summary>Returns an item's name for the list.</summary>
    public abstract Text NameOf(string key, JsonElement content);

    /// <summary>Describes an item's content in words.</summary>
    public abstract Text DescribeContent(string key, JsonElement content, OverrideContext context);

    /// <summary>Describes an item in two or three words, for the list. Null if it has no short form.</summary>
    public virtual Text? DescribeBriefly(string key, JsonElement content) => null;

    /// <summary>Returns a long text by which two versions are compared line by line. Null if the description is enough.</summary>
    public virtual string? LongText(JsonElement content) => null;

    /// <summary>Says how two versions differ, where their descriptions may not show it.</summary>
    public virtual IEnumerable<Text> DescribeChanges(
        string key,
        JsonElement before,
        JsonElement after,
        OverrideContext context
    ) => [];

    /// <summary>Returns the item's note on points that still need to be confirmed.</summary>
    public virtual string? NoteOf(JsonElement content) => null;

    /// <summary>
    /// Whether an item's page shows the rows of its form beside its description, because the description does not list
    /// them.
    /// </summary>
    public virtual bool TellsRows => false;

    /// <summary>Returns the fields of an item's form. They may use all field types of steps, including rows and conditions.</summary>
    /// <param name="currentContent">the content on the first day of the change; null: the item is new</param>
    public abstract ImmutableArray<Field> BuildForm(string key, JsonElement? currentContent, OverrideContext context);

    /// <summary>Returns the initial values of the form.</summary>
    public abstract JsonObject BuildInitialValues(string key, JsonElement currentContent, OverrideContext context);

    /// <summary>
    /// Converts the form's input to content. Types and required fields are already checked. Inconsistent input gives an error at its field.
    /// </summary>
    public abstract OverrideContent Read(
        string key,
        JsonElement typed,
        JsonElement? currentContent,
        OverrideContext context
    );

    /// <summary>The key of a new item, from what was typed.</summary>
    public virtual string KeyOf(JsonElement typed) =>
        throw new NotSupportedException($"items of type {Id} cannot be created");

    /// <summary>Validates content that did not come from the form. Returns the error, or null if it is valid.</summary>
    public abstract Text? FindContentError(string key, JsonElement content, OverrideContext context);

    /// <summary>Returns the places where a workflow uses the item.</summary>
    public abstract IEnumerable<UsedAt> FindUsages(WorkflowGraph graph, string key);

    /// <summary>Returns the id of the rule that running deadlines may be counted by. Null if no deadline depends on the item.</summary>
    public virtual string? DeadlineRuleOf(string key) => null;

    /// <summary>Describes what changes for the cases of an organisation. Null if nothing changes, or if the change is the same for all.</summary>
    /// <param name="before">the context without the change</param>
    /// <param name="after">the context with the change</param>
    public virtual Text? DescribeChangeFor(
        OrganisationId organisation,
        string key,
        DateOnly on,
        OverrideContext before,
        OverrideContext after
    ) => null;

    /// <summary>
    /// Reads a shipped file that an office edited by hand, by key. Null if the file is not of this kind. The caller leaves out unchanged
    /// content.
    /// </summary>
    public virtual IReadOnlyDictionary<string, ImmutableArray<ContentPeriod>>? ReadFile(string name, string text) =>
        null;
}

/// <summary>The content read from an override's form, or its errors.</summary>
public sealed record OverrideContent(JsonElement? Content, ImmutableArray<FieldError> Errors)
{
    public static OverrideContent Invalid(string path, string vi, string en) =>
        new(null, [new FieldError(path, new(vi, en))]);
}

/// <summary>Where a workflow uses an item.</summary>
/// <param name="Node">the step; null: the procedure itself</param>
/// <param name="Paper">the printed paper that uses it</param>
public sealed record UsedAt(string? Node, Text? Paper = null);
