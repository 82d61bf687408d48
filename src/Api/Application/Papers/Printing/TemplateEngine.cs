using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using HandlebarsDotNet;
using HandlebarsDotNet.IO;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Overrides;
using Procedures.Papers;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>Compiles and prints templates with Handlebars. Any error in an office's template is returned as a fault, never thrown.</summary>
internal sealed partial class TemplateEngine
{
    /// <summary>The helper through which every repeat gets its rows.</summary>
    private const string CountedRows = "counted-rows";

    /// <summary>The budget of the paper that is being printed. Handlebars gives a helper no access to its writer.</summary>
    private static readonly AsyncLocal<PrintBudget?> Budget = new();

    private static readonly TemplateFault Unreadable = new(
        1,
        "không in được theo mẫu này. Xem lại các chỗ {{…}} vừa sửa, hoặc chọn lại trường trong danh sách.",
        "this template cannot be printed. Check the {{…}} placeholders that you changed, or choose the "
            + "fields from the list."
    );

    private readonly TemplateTexts texts;
    private readonly bool isShipped;
    private readonly IHandlebars handlebars = Handlebars.Create(
        new HandlebarsConfiguration
        {
            TextEncoder = new LineKeepingEncoder(),
            FormatterProviders = { new DottedLine() },
        }
    );
    private readonly ConcurrentDictionary<string, Lazy<Compiled>> compiledByName = [];
    private readonly HashSet<string> registeredParts = [];

    /// <param name="isShipped">shipped templates are the fallback for an office's own, so they have no budget</param>
    public TemplateEngine(TemplateTexts texts, bool isShipped = false)
    {
        this.texts = texts;
        this.isShipped = isShipped;
        handlebars.RegisterHelper(CountedRows, (_, arguments) => CountAgainstBudget(arguments[0]));
    }

    /// <summary>Adds the compile check for code that saves or tries a template. It compiles the template as for printing.</summary>
    public static OverrideContext WithCompileCheck(OverrideContext context) =>
        context with
        {
            CompileTemplate = (texts, name) => new TemplateEngine(texts).Compile(name).Fault,
        };

    public (string? Html, TemplateFault? Fault) Print(string name, object mergeFields)
    {
        var (marked, fault) = PrintMarked(name, mergeFields);
        return (marked is null ? null : BlankMarks.RemoveFrom(marked), fault);
    }

    /// <summary>Prints the paper with its <see cref="BlankMarks"/>.</summary>
    public (string? Html, TemplateFault? Fault) PrintMarked(string name, object mergeFields)
    {
        var compiled = compiledByName.GetOrAdd(name, _ => new(() => Compile(name))).Value;
        if (compiled.Template is null)
            return (null, compiled.Fault);
        using TextWriter paper = isShipped ? new StringWriter() : new PrintBudget();
        Budget.Value = paper as PrintBudget;
        try
        {
            compiled.Template(paper, mergeFields);
            return (LastGroundsEnd().Replace(paper.ToString()!, "${ground}.${mark}</p>"), null);
        }
        catch (Exception fault) when (!isShipped)
        {
            return (null, fault.GetBaseException() is PrintBudget.SpentException spent ? spent.Fault : Unreadable);
        }
        finally
        {
            Budget.Value = null;
        }
    }

    private Compiled Compile(string name)
    {
        if (texts.FindFault(name) is { } fault)
            return new(null, fault);
        try
        {
            lock (registeredParts)
                return new(CompileWithParts(name), null);
        }
        // for an invalid template Handlebars throws exceptions of many types besides its own
        catch (Exception) when (!isShipped)
        {
            return new(null, Unreadable);
        }
    }

    private HandlebarsTemplate<TextWriter, object, object> CompileWithParts(string name)
    {
        foreach (var part in texts.Read(name)!.Parts.Where(part => !registeredParts.Contains(part.Name)))
        {
            handlebars.RegisterTemplate(part.Name, CompileWithParts(part.Name));
            registeredParts.Add(part.Name);
        }
        var text = BlankMarks.AddTo(name, texts[name]!);
        using var source = new StringReader(isShipped ? text : Repeat().Replace(text, $"{{{{#each ({CountedRows} $1)"));
        return handlebars.Compile(source);
    }

    private static object? CountAgainstBudget(object? rows)
    {
        Budget.Value?.CountIterations(rows);
        return rows;
    }

    [GeneratedRegex(@"\{\{#\s*each\s+([^\s{}~]+)", RegexOptions.CultureInvariant)]
    private static partial Regex Repeat();

    /// <summary>
    /// Finds the punctuation after the last legal basis, which becomes a full stop. A template cannot know which basis
    /// is the last, because that depends on the case.
    /// </summary>
    [GeneratedRegex(
        """(?<ground><p class="basis">((?!<p\b).)*?)(?<!&#?\w+)[;,](?<mark><!--\]-->)?</p>(?!\s*<p class="(basis|ground)")""",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex LastGroundsEnd();

    private sealed record Compiled(HandlebarsTemplate<TextWriter, object, object>? Template, TemplateFault? Fault);

    private sealed class DottedLine : IFormatterProvider, IFormatter
    {
        public bool TryCreateFormatter(Type type, out IFormatter formatter)
        {
            formatter = this;
            return type == typeof(UndefinedBindingResult);
        }

        public void Format<T>(T value, in EncodedTextWriter writer) => writer.Write(TemplateCatalogue.Blank);
    }
}
