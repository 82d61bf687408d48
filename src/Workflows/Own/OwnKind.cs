using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Checks;
using Procedures.Steps;

namespace Procedures.Own;

/// <summary>
/// A kind of content that comes with the program and that an office may write over: rule values, competence, posts, templates, mails. A kind says what there is, what it says in
/// words, and what its form asks; the table, the protocol, the pages, the preview, the file to hand on and the list after an upgrade are the same for all.
/// </summary>
public abstract class OwnKind
{
    /// <summary>What the table, the file and addresses call it: "rule".</summary>
    public abstract string Id { get; }

    /// <summary>The name of the list: "Giá trị quy định".</summary>
    public abstract Text Name { get; }

    /// <summary>What a new thing of this kind is called on its button: "Thêm chức danh"; null: an office enters only over what there is.</summary>
    public virtual Text? New => null;

    /// <summary>What a new thing may be, where its form depends on that; the id chosen stands in place of the key until there is one. Empty: there is one form, and the key is "".</summary>
    public virtual ImmutableArray<FieldOption> Variants => [];

    /// <summary>Whether it holds from a day, with the document that it stands on; a mail's text has none.</summary>
    public virtual bool HasBasis => true;

    /// <summary>What comes with the program, by key; the stretches of each by first day.</summary>
    public abstract IReadOnlyDictionary<string, ImmutableArray<Stretch>> Shipped(Shipped files);

    /// <summary>What a thing is called in the list.</summary>
    public abstract Text NameOf(string key, JsonElement content);

    /// <summary>What it says, as somebody would say it.</summary>
    public abstract Text Words(string key, JsonElement content, OwnLook look);

    /// <summary>The same in two or three words, for the list; null: its sentence is all there is.</summary>
    public virtual Text? Short(string key, JsonElement content) => null;

    /// <summary>A long text, which two of its versions are compared by, line by line; null: its words say all.</summary>
    public virtual string? LongText(JsonElement content) => null;

    /// <summary>What is not certain about it.</summary>
    public virtual string? NoteOf(JsonElement content) => null;

    /// <summary>Whether its page shows the rows of its form beside its sentence, which names none of them.</summary>
    public virtual bool TellsRows => false;

    /// <summary>The form by which it is entered. Fields of every type that steps have, rows and conditions too.</summary>
    /// <param name="now">what holds on the day from which it shall be changed; null: it is new</param>
    public abstract ImmutableArray<Field> Form(string key, JsonElement? now, OwnLook look);

    /// <summary>What the form shows at first.</summary>
    public abstract JsonObject Fill(string key, JsonElement now, OwnLook look);

    /// <summary>What was typed as content. Everything has its type and is there where the form asks for it; what does not go together is an error at its field.</summary>
    public abstract OwnContent Read(string key, JsonElement typed, JsonElement? now, OwnLook look);

    /// <summary>The key of a new thing, from what was typed.</summary>
    public virtual string KeyOf(JsonElement typed) => throw new NotSupportedException($"nothing new of the kind {Id}");

    /// <summary>What is wrong with content that did not come from the form; null: nothing.</summary>
    public abstract Text? Fault(string key, JsonElement content, OwnLook look);

    /// <summary>Where a drawing uses it.</summary>
    public abstract IEnumerable<UsedAt> UsedIn(Drawing drawing, string key);

    /// <summary>The rule by which deadlines are counted that run already; null: no deadline follows from it.</summary>
    public virtual string? CountsBy(string key) => null;

    /// <summary>What becomes different for the cases of an organisation; null: nothing, or the same for all.</summary>
    /// <param name="before">as it is now</param>
    /// <param name="after">as it would be</param>
    public virtual Text? ChangeFor(
        OrganisationId organisation,
        string key,
        DateOnly on,
        OwnLook before,
        OwnLook after
    ) => null;

    /// <summary>What an office wrote by hand into a file that came with the program, by key; null: it is no file of this kind. What is as delivered is left out by who asks.</summary>
    public virtual IReadOnlyDictionary<string, ImmutableArray<Stretch>>? ReadFile(string name, string text) => null;
}

/// <summary>What was typed, or what is wrong with it.</summary>
public sealed record OwnContent(JsonElement? Content, ImmutableArray<FieldError> Errors)
{
    public static OwnContent Of(JsonNode content) => new(JsonSerializer.SerializeToElement(content), []);

    public static OwnContent Wrong(string path, string vi, string en) => new(null, [new FieldError(path, new(vi, en))]);
}

/// <summary>A place of a drawing.</summary>
/// <param name="Node">the step; null: the procedure itself</param>
/// <param name="Paper">the printed paper that uses it</param>
public sealed record UsedAt(string? Node, Text? Paper = null);
