using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Rules;
using Procedures.Steps;
using Procedures.Votes.Grades;

namespace Procedures.Running;

/// <summary>Checks the points typed in a form against the criteria, and stores with them the grades that they allow.</summary>
internal sealed class FormScores(Run run) : RunPart(run)
{
    /// <param name="mustBeComplete">whether the outcome requires a complete form; otherwise only the given values are checked</param>
    internal JsonElement Score(HumanStep step, JsonElement data, bool mustBeComplete, Errors errors)
    {
        foreach (
            var field in step.Fields.Where(field => field.Scores is not null && data.TryGetProperty(field.Id, out _))
        )
        {
            var scores = field.Scores!;
            var form = JsonObject.Create(data)!;
            var sheet = Sheet(step, scores, data);
            var given = data.GetProperty(field.Id).GetProperty(Scores.Given);
            foreach (var line in sheet.Lines)
                Check(field, line, given, mustBeComplete, errors);
            var toStore = SheetToStore(step, scores, data);
            var stored = toStore.ToStored(given);
            if (scores.Chosen is { } choice && Value.TextAt(data, choice) is { } grade)
            {
                stored[Scores.Grade] = grade;
                var sum = sheet.SumOf(given);
                // both sheets bar the same grades, and only word the reasons differently
                if (mustBeComplete && toStore.BarredGrades(sum).ContainsKey(grade))
                    errors.Add(
                        choice,
                        GradedWords.DescribeBarredGrade(
                            State.Subject.Name,
                            NameOf(sheet, grade),
                            sheet.BarredGrades(sum)[grade]
                        )
                    );
            }
            if (GradeBefore(scores, data, step) is var (before, column))
            {
                var differs =
                    (stored[Scores.Grade] ?? stored[Scores.Ceiling])?.GetValue<string>() is { } currentGrade
                    && currentGrade != before;
                stored[Scores.Differs] = differs;
                if (mustBeComplete && differs && scores.Reason is { } reason && Value.GetValue(data, reason).IsEmpty)
                    errors.Add(
                        reason,
                        new(
                            $"{State.Subject.Name}: mức đề nghị khác với {column.Vi}; đồng chí ghi lý do.",
                            $"{State.Subject.Name}: the grade differs from that given by {column.En}. Enter a reason."
                        )
                    );
            }
            form[field.Id] = stored;
            data = JsonSerializer.SerializeToElement(form);
        }
        return data;
    }

    /// <summary>
    /// Computes the points that nobody types. They also depend on the step's result, such as attendance at a meeting,
    /// and are added to the result's words.
    /// </summary>
    internal (JsonElement Data, Settled Settled) WithComputedPoints(HumanStep step, JsonElement data, Settled settled)
    {
        if (settled is not { TookPlace: true, Next: null, Record: { ValueKind: JsonValueKind.Object } record })
            return (data, settled);
        foreach (var field in step.Fields.Where(field => field.Scores is { By: Scores.ByCriteria }))
        {
            if (field.ShownWhen?.Holds(Values(step, data)) == false)
                continue;
            var form = JsonObject.Create(data)!;
            var formWithResult = JsonObject.Create(data)!;
            foreach (var property in record.EnumerateObject().Where(property => !form.ContainsKey(property.Name)))
                formWithResult[property.Name] = JsonNode.Parse(property.Value.GetRawText());
            var sheet = SheetToStore(step, field.Scores!, JsonSerializer.SerializeToElement(formWithResult));
            if (sheet.Lines.Any(line => line.Kind != "computed"))
                continue;
            form[field.Id] = sheet.ToStored(CaseJson.Empty);
            data = JsonSerializer.SerializeToElement(form);
            if (sheet.SumOf(CaseJson.Empty) is not { } sum)
                continue;
            var points = Numbers.Format(sum);
            var band = sheet.Bands.FirstOrDefault(band => sum >= band.From)?.Name ?? new("");
            settled = settled with
            {
                Words = new(
                    $"{settled.Words?.Vi} {field.Label.Vi}: {points.Vi} {band.Vi}".Trim() + ".",
                    $"{settled.Words?.En} {field.Label.En}: {points.En} {band.En}".Trim() + "."
                ),
            };
        }
        return (data, settled);
    }

    private ScoreSheet Sheet(HumanStep step, Scores scores, JsonElement data) =>
        new(scores, id => Rule(id, Run.EventDateOf(step, data)), Values(step, data), ReasonForActor);

    /// <summary>Builds the score sheet that is stored. Everybody who sees the case can read it, so it names no sanction.</summary>
    private ScoreSheet SheetToStore(HumanStep step, Scores scores, JsonElement data) =>
        new(scores, id => Rule(id, Run.EventDateOf(step, data)), Values(step, data), ReasonForAnybody);

    private Text ReasonForAnybody(GradeRestriction gate) =>
        SanctionWords.DependsOnSanction(gate.Unless, Definition) ? SanctionWords.NeutralReason : gate.Words;

    private Text ReasonForActor(GradeRestriction gate)
    {
        var mayKnow = By.Person is { } actor && SanctionWords.AreVisibleTo(actor, State, Facts.Organisations, Today);
        return mayKnow || Facts.AreSimulated ? gate.Words : ReasonForAnybody(gate);
    }

    private static Text NameOf(ScoreSheet sheet, string grade) =>
        sheet.Bands.FirstOrDefault(band => band.Id == grade)?.Name ?? new(grade);

    private static void Check(Field field, ScoreLine line, JsonElement given, bool mustBeComplete, Errors errors)
    {
        var path = line.Id == Scores.Total ? field.Id : $"{field.Id}.{line.Id}";
        if (ScoreSheet.PointsOf(line, given) is not { } points)
        {
            if (mustBeComplete && field.Required && line.Kind != "computed" && !errors.Has(path))
                errors.Add(path, new($"Đề nghị nhập: {line.Label.Vi}.", $"Fill in “{line.Label.En}”."));
            return;
        }
        if (line.Kind == "computed")
            return;
        if (points < 0)
            errors.Add(
                path,
                new($"{line.Label.Vi}: không được nhỏ hơn 0.", $"{line.Label.En}: must not be less than 0.")
            );
        else if (points > line.Max)
            errors.Add(
                path,
                new(
                    $"Mục {line.Label.Vi} tối đa {Numbers.Format(line.Max).Vi} điểm, đồng chí đã nhập {Numbers.Format(points).Vi}.",
                    $"The maximum score for “{line.Label.En}” is {Numbers.Format(line.Max).En}. You entered {Numbers.Format(points).En}."
                )
            );
        else if (line.Kind == "points" && !Scoring.IsMultipleOfStep(points, line.Step))
            errors.Add(
                path,
                new(
                    $"Điểm ghi đến {Numbers.Format(line.Step).Vi}, đồng chí sửa {Numbers.Format(points).Vi}.",
                    $"Enter a multiple of {Numbers.Format(line.Step).En}. You entered {Numbers.Format(points).En}."
                )
            );
    }

    /// <summary>Returns the grade of the last earlier column that has one, and that column's name.</summary>
    private (string Grade, Text Column)? GradeBefore(Scores scores, JsonElement data, HumanStep step)
    {
        var values = Values(step, data);
        foreach (var path in scores.Before.Reverse())
        {
            var value = values.GetValue(path);
            var grade = value is ObjectValue column
                ? Value.TextAt(column.Json, Scores.Grade) ?? Value.TextAt(column.Json, Scores.Ceiling)
                : value.Print();
            if (!string.IsNullOrEmpty(grade))
                return (
                    grade,
                    ScoresAt(path)?.ColumnName ?? new(Quoted(path, label => label.Vi), Quoted(path, label => label.En))
                );
        }
        return null;

        string Quoted(string path, Func<Text, string> language) =>
            Definition.Nodes.GetValueOrDefault(path.Split('.')[0]) is { } node ? $"“{language(node.Label)}”" : path;
    }

    /// <summary>Returns the scores field at a path of the case; null if there is no such field.</summary>
    private Scores? ScoresAt(string path) =>
        path.Split('.') is [var step, var field] && Definition.Nodes.GetValueOrDefault(step) is HumanStep other
            ? other.Field(field)?.Scores
            : null;

    /// <summary>
    /// Returns the grades that are barred on a day, each with the reason. They follow from a rule of gates, or from an
    /// earlier step's points as they count now.
    /// </summary>
    internal ImmutableSortedDictionary<string, Text> BarredGrades(string gates, IValues values, DateOnly on)
    {
        if (ScoresAt(gates) is not { } scores)
            return ScoreSheet.GradesBarredByGates(Rule(gates, on).Gates, values, ReasonForActor);
        var sheet = new ScoreSheet(scores, id => Rule(id, on), values, ReasonForActor);
        return sheet.BarredGrades(
            values.GetValue($"{gates}.{Scores.Given}") is ObjectValue given ? sheet.SumOf(given.Json) : null
        );
    }

    /// <summary>Returns the current state of every scores field in a form, for the person who fills it in.</summary>
    internal ImmutableSortedDictionary<string, OfferedScores> OfferScores(HumanStep step, JsonElement typed)
    {
        var offered = ImmutableSortedDictionary.CreateBuilder<string, OfferedScores>(StringComparer.Ordinal);
        foreach (var field in step.Fields.Where(field => field.Scores is not null))
        {
            var scores = field.Scores!;
            var given = Read(field, typed);
            var sheet = Sheet(step, scores, typed);
            var sum = sheet.SumOf(given);
            var values = Values(step, typed);
            var barred = sheet.BarredGrades(null);
            offered[field.Id] = new(
                scores.By,
                scores.ColumnName,
                sheet.Lines,
                [.. scores.Before.Select(path => Column(path, values.GetValue(path))).OfType<OfferedColumn>()],
                [
                    .. sheet.Bands.Select(band => new OfferedBand(
                        band.Id,
                        band.Name,
                        band.From,
                        barred.GetValueOrDefault(band.Id)
                    )),
                ],
                sum,
                sum is null ? null : sheet.Ceiling(sheet.BarredGrades(sum))?.Id
            )
            {
                Chosen = scores.Chosen,
                Reason = scores.Reason,
            };
        }
        return offered.ToImmutable();

        OfferedColumn? Column(string path, Value value) =>
            value is ObjectValue column && ScoresAt(path) is { } before
                ? new(
                    before.ColumnName,
                    Value.GetValue(column.Json, Scores.Sum).Number,
                    Value.TextAt(column.Json, Scores.Grade) ?? Value.TextAt(column.Json, Scores.Ceiling),
                    column.Json.TryGetProperty(Scores.Given, out var points) ? points : CaseJson.Empty
                )
                : null;
    }

    /// <summary>Reads the points typed in a scores field. Values that are not numbers are left out.</summary>
    private static JsonElement Read(Field field, JsonElement typed) =>
        typed.Property(field.Id) is { } sent
        && TypedScores.Read(field, sent, field.Id, ImmutableArray.CreateBuilder<FieldError>()) is { } read
            ? JsonSerializer.SerializeToElement(read[Scores.Given])
            : CaseJson.Empty;

    /// <summary>Fills in the best allowed grade wherever points are given and the grade was left empty.</summary>
    internal JsonElement WithDefaultGrades(HumanStep step, JsonElement typed)
    {
        foreach (var field in step.Fields.Where(field => field.Scores?.Chosen is not null))
        {
            var given = Read(field, typed);
            if (!Value.GetValue(typed, field.Scores!.Chosen!).IsEmpty || !given.EnumerateObject().Any())
                continue;
            var sheet = Sheet(step, field.Scores, typed);
            if (sheet.SumOf(given) is not { } sum || sheet.Ceiling(sheet.BarredGrades(sum)) is not { } best)
                continue;
            var form = JsonObject.Create(typed)!;
            form[field.Scores.Chosen!] = best.Id;
            typed = JsonSerializer.SerializeToElement(form);
        }
        return typed;
    }

    /// <summary>Adds full points, and the best grade that they allow, to the usual example of a form.</summary>
    internal JsonObject ScoreExample(HumanStep step, JsonObject example)
    {
        foreach (
            var field in step.Fields.Where(field =>
                field.Scores is not null && (field.Required || example.ContainsKey(field.Id))
            )
        )
        {
            var form = JsonSerializer.SerializeToElement(example);
            if (!example.ContainsKey(field.Id))
                example[field.Id] = new JsonObject
                {
                    [Scores.Given] = new JsonObject(
                        Sheet(step, field.Scores!, form)
                            .Lines.Where(line => line.Kind != "computed")
                            .Select(line => KeyValuePair.Create(line.Id, (JsonNode?)JsonValue.Create(line.Max)))
                    ),
                };
            if (field.Scores!.Chosen is not { } choice)
                continue;
            example.Remove(choice);
            if (Value.TextAt(WithDefaultGrades(step, JsonSerializer.SerializeToElement(example)), choice) is { } best)
                example[choice] = best;
        }
        return example;
    }
}
