using System.Text.Json;
using Procedures.Overrides;
using Procedures.Rules;
using static Procedures.Workflows.Tests.Rules.ShippedRules;

namespace Procedures.Workflows.Tests.Overrides;

/// <summary>An office with overrides of the shipped files.</summary>
internal static class Office
{
    public static readonly Shipped Files = new(
        new[] { "rules", "templates", "mails" }
            .SelectMany(folder => Directory.EnumerateFiles(Path.Combine(Scenarios.Shipped.Folder, folder)))
            .ToDictionary(
                file => $"{Path.GetFileName(Path.GetDirectoryName(file))}/{Path.GetFileName(file)}",
                File.ReadAllText
            )
    );

    public static OverrideKind Rules => OverrideKinds.Find("rule")!;

    public static OverrideContext Look(string today, params IEnumerable<OverrideEntry> entries)
    {
        var layer = OverrideSet.Empty.With(entries);
        return new(Files, layer, Files.Rules.WithOverrides(layer), Files.Competence.ApplyOverrides(layer), Day(today));
    }

    /// <summary>An office with the shipped procedures and no overrides.</summary>
    public static readonly OverrideContext AsDelivered = Look("02-03-2026") with
    {
        Drawn = Scenarios.Shipped.Definitions,
    };

    /// <summary>Submits the form of a rule with some fields changed.</summary>
    public static OverrideContent Change(
        OverrideContext look,
        string rule,
        string from,
        params (string Field, object? Value)[] typed
    )
    {
        var now = look.Find(Rules, rule)!.On(Day(from))!.Content;
        var form = Rules.BuildInitialValues(rule, now, look);
        foreach (var (field, value) in typed)
            form[field] = JsonSerializer.SerializeToNode(value);
        var read = StandaloneForm.Read(
            Rules.BuildForm(rule, now, look),
            JsonSerializer.SerializeToElement(form),
            look.Today
        );
        return read.IsValid ? Rules.Read(rule, read.Data, now, look) : new(null, read.Errors);
    }

    public static OverrideEntry Entry(
        int number,
        string rule,
        string from,
        OverrideContent content,
        string? to = null
    ) =>
        new(
            number,
            "rule",
            rule,
            Day(from),
            to is null ? null : Day(to),
            content.Content
                ?? throw new InvalidOperationException(
                    string.Join(" ", content.Errors.Select(error => error.Sentence.Vi))
                )
        )
        {
            Basis = new("Quy định", "Ban Chấp hành Trung ương", "300-QĐ/TW", Day("01-08-2026"), "điểm 5", null),
            State = Confidence.Confirmed,
            Reason = "Văn bản mới",
            Over = OverridableItem.Find(Rules, rule, Files, OverrideSet.Empty)?.ShippedAsJson,
        };
}
