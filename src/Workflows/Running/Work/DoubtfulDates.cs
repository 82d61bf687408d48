using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Warns about dates in a form that are probably typing mistakes, such as 2072 for 2027. It refuses nothing.
/// </summary>
internal sealed class DoubtfulDates(Facts facts, DateOnly today)
{
    private const string FarAheadRule = "date.far-ahead";
    private const int MaxWarnings = 5;

    public IEnumerable<Text> List(HumanStep step, JsonElement form, IValues values)
    {
        var ofForm = TypedDays(step.Fields, form).Select(typed => TooFarAhead(typed.Field, typed.Day));
        var ofRows = step.Fields.Where(field => !field.ReadOnly).SelectMany(list => InRows(list, form, values));
        return ofForm.Concat(ofRows).OfType<Text>().Take(MaxWarnings);
    }

    private IEnumerable<Text> InRows(Field list, JsonElement form, IValues values)
    {
        if (!list.Fields.Any(IsTypedDate))
            yield break;
        var isOfMembers = list.Fields.Any(column => column is { Id: MembersTerm.MemberColumn, Type: FieldType.Member });
        foreach (var (index, row) in Value.GetValue(form, list.Id).Items.Select(Condition.AsRow).Index())
        foreach (var (column, day) in TypedDays(list.Fields, row.Json))
        {
            var warning = TooFarAhead(column, day);
            if (isOfMembers && !Value.GetValue(row.Json, MembersTerm.MemberColumn).IsEmpty)
                warning ??= BeforeBirth(column, day, values.InRow(row));
            if (warning is not null)
                yield return new($"Dòng {index + 1} – {warning.Vi}", $"Row {index + 1} – {warning.En}");
        }
    }

    private static bool IsTypedDate(Field field) => field is { Type: FieldType.Date, ReadOnly: false };

    private static IEnumerable<(Field Field, DateOnly Day)> TypedDays(ImmutableArray<Field> fields, JsonElement data)
    {
        foreach (var field in fields.Where(IsTypedDate))
        {
            if (TypedDay.Read(Value.TextAt(data, field.Id)) is { } day)
                yield return (field, day);
        }
    }

    /// <summary>A field with a latest day of its own needs no warning, because the form refuses a later one.</summary>
    private Text? TooFarAhead(Field field, DateOnly day)
    {
        if (field is not { Future: true, NotAfter.IsEmpty: true } || MonthsOf(FarAheadRule) is not { } months)
            return null;
        if (day <= today.AddMonths(months))
            return null;
        var years = day.Year - today.Year;
        return new(
            $"{field.Label.Vi}: {day.Print()} là {years} năm nữa. Đề nghị kiểm tra lại năm.",
            $"{field.Label.En}: {day.Print()} is {years} years from now. Check the year."
        );
    }

    private Text? BeforeBirth(Field column, DateOnly day, IValues row)
    {
        // every member was born before this day, so a later date needs no lookup in the register
        var youngestBirth = today.AddMonths(-MonthsOf(BirthDates.MinAgeRule) ?? 0);
        if (day >= youngestBirth || row.GetValue(MemberPaths.BirthDate).Day is not { } born || day >= born)
            return null;
        var name = row.GetValue(MemberPaths.Name).Print();
        return new(
            $"{column.Label.Vi}: {day.Print()} ở trước ngày sinh của đồng chí {name}. Đề nghị kiểm tra lại năm.",
            $"{column.Label.En}: {day.Print()} is before {name} was born. Check the year."
        );
    }

    private int? MonthsOf(string rule) =>
        facts.Rules.TryAt(rule, today, out var value, facts.Province) ? value.Count : null;
}
