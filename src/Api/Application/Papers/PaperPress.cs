using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Procedures.Definitions;
using Procedures.Own;
using Procedures.Papers;

namespace Procedures.Api.Application.Papers;

/// <summary>
/// Prints papers by the templates of their day: what the office has written, else what comes with the program. Everything put into one is escaped; what is not known
/// leaves a dotted line to be filled in by hand.
/// </summary>
public sealed class PaperPress
{
    /// <summary>What stands where a value is missing.</summary>
    public const string Blank = "……";

    /// <summary>Each is some hundred kilobytes once papers were printed by it.</summary>
    private const int MostKept = 12;

    /// <summary>Compiling templates is slow, so all presses of the same files share it.</summary>
    private static readonly ConditionalWeakTable<Shipped, PaperType> Delivered = [];

    private readonly Shipped shipped;
    private readonly PaperType delivered;
    private readonly ConcurrentDictionary<string, PaperType> own = [];

    public PaperPress(Shipped shipped)
    {
        this.shipped = shipped;
        delivered = Delivered.GetValue(shipped, _ => new(TemplateTexts.On(shipped, OwnLayer.Empty, default), null));
        Citations = new Citations(shipped);
    }

    public Citations Citations { get; }

    /// <summary>The templates as they stand on a day.</summary>
    public PaperType On(OwnLayer layer, DateOnly day)
    {
        // the same entries make the same templates, whatever the day
        var standing = string.Join(
            ' ',
            layer.Keys(TemplateKind.Kind).Select(key => layer.At(TemplateKind.Kind, key, day)?.Number).OfType<int>()
        );
        if (standing.Length == 0)
            return delivered;
        if (own.Count > MostKept)
            own.Clear();
        return own.GetOrAdd(standing, _ => new PaperType(TemplateTexts.On(shipped, layer, day), delivered));
    }
}

/// <summary>The templates of one day, ready to print. A case is never left without its paper: what the office's own template cannot print, the delivered one does.</summary>
/// <param name="otherwise">null: there is nothing else</param>
public sealed class PaperType(TemplateTexts texts, PaperType? otherwise)
{
    private const int MostWorded = 20;
    private readonly ConcurrentDictionary<(string Name, string Text), PaperType> worded = [];
    private readonly TemplateEngine engine = new(texts, isShipped: otherwise is null);

    public TemplateTexts Texts => texts;

    /// <summary>The paper as HTML. One whose template is no longer there is printed plainly: a case keeps the drawing it began with.</summary>
    public string Print(string? template, object words) =>
        engine.Print(NameOf(template), words).Html ?? otherwise?.Print(template, words) ?? "";

    /// <summary>The same with one more template of the program's own.</summary>
    public PaperType With(string name, string text) => new(texts.With(name, text), otherwise?.With(name, text));

    /// <summary>For a paper that is worded in its drawing: the same, with these words in place of its template.</summary>
    public PaperType For(PrintedPaper paper, Definition definition)
    {
        if (paper.Wording is not { } wording)
            return this;
        if (worded.Count > MostWorded)
            worded.Clear();
        var text = wording.ToTemplate(PaperWording.FieldsOf(definition, paper));
        return worded.GetOrAdd((NameOf(paper.Template), text), key => With(key.Name, key.Text));
    }

    /// <summary>The template as it is written; the plain one where there is none.</summary>
    public string TextOf(string? template) => texts[NameOf(template)] ?? "";

    /// <summary>Whether the template contains a text, or the delivered one that may print in its place.</summary>
    public bool Contains(string? template, string text) =>
        TextOf(template).Contains(text, StringComparison.Ordinal) || otherwise?.Contains(template, text) == true;

    private string NameOf(string? template) =>
        template is not null && texts[template] is not null ? template : TemplateTexts.Plain;
}
