using Procedures.Definitions;
using static Procedures.Formats.Shapes;

namespace Procedures.Formats;

/// <summary>The shapes of terms and conditions. See docs/reference/format/terms-and-conditions.md.</summary>
internal static class TermFormat
{
    public static Shape ATerm => field ??= new NamedShape("term", () => TermOr());

    public static Shape ACondition => field ??= new NamedShape("condition", () => new OperatorShape(Conditions));

    public static Shape TermsByName => MapOf(ATerm);

    /// <summary>The example of a field. For a repeat it may be a number of rows.</summary>
    public static Shape AnExample =>
        field ??= new NamedShape("example", () => TermOr(Operator("rows", ANumber, "The number of example rows.")));

    /// <summary>The ways to compute a term. <see cref="TermJson"/> knows no others.</summary>
    public static ImmutableArray<Variant> Computations =>
        [
            Operator("value", Anything, "A literal value."),
            Operator("rule", AText, "The value of this rule on the step's event date."),
            Operator("addMonths", Terms, "[date, months]: a later date."),
            Operator("addDays", Terms, "[date, days]: a later date."),
            Operator("addWorkingDays", Terms, "[date, working days]: a later date."),
            Operator("daysBetween", Terms, "[from, to]: the calendar days between two dates."),
            Operator("monthsBetween", Terms, "[from, to]: the months between two dates."),
            Operator("yearsBetween", Terms, "[from, to]: the completed years between two dates."),
            Operator("count", AText, "The number of rows at this path.", That, Where),
            Operator("figures", AText, "The number of digits in the text at this path."),
            Operator("sum", Terms, "The sum."),
            Operator("min", Terms, "The minimum value."),
            Operator("max", Terms, "The maximum value."),
            Operator("mean", Terms, "The average, truncated to one decimal place."),
            Operator("minus", ATerm, "The negative."),
            Operator("share", Terms, "[part, whole]: an exact fraction."),
            Operator("plain", ATerm, "The number without thousands separators."),
            Operator("latest", Terms, "The most recently entered of the values at these paths."),
            Operator("lastWorkingDayOnOrBefore", ATerm, "The date, or the working day before it."),
            Operator("firstWorkingDayOnOrAfter", ATerm, "The date, or the working day after it."),
            Operator("dayOfPeriod", ATerm, "That day in the first month of the case's period."),
            Operator("nextDay", ATerm, "The next date with this day of the month."),
            Operator("startOfYear", ATerm, "The first day of the date's year."),
            Operator("startOfQuarter", ATerm, "The first day of the date's quarter."),
            Operator("endOfYear", ATerm, "The last day of a year."),
            Operator("words", Terms, "These values as one text, separated by spaces."),
            Operator("years", Terms, "The years of these values, joined by a dash."),
            Operator("holds", ACondition, "Whether the condition holds."),
            Operator("within", Terms, "[a, b]: whether organisation a is b, or is below it."),
            Operator("distinct", Terms, "The items of all these lists, each once."),
            Operator("cap", AText, "How many this rule allows for a number.", Of),
            Operator("needed", AText, "How many votes this rule requires of a number.", Of),
            Operator("reached", AText, "The greatest number in this rule's list that a number has reached.", Of),
            Operator("rank", AText, "The position of a value in this rule's list, from 1.", Of),
            Operator("first", new ListShape(Alternative), "The first value whose condition holds."),
            Operator(
                "run",
                AText,
                "The number of consecutive years in which the rows at this path meet a condition.",
                new("by", AText, "The column with the year."),
                That
            ),
            Operator("values", AText, "The rows at this path.", new("of", AText, "Only this column."), That, With),
            Operator(
                "members",
                ACondition,
                "The members who meet this condition.",
                new("of", ATerm, "Their organisation."),
                With
            ),
            Operator(
                "cases",
                AText,
                "Counts the cases of this procedure.",
                new("since", ATerm, "The first day that counts."),
                new("ended", Texts, "Only cases with one of these results."),
                new("give", OneOf(CasesTerm.Attendance, CasesTerm.Score), "Returns a meeting statistic instead.")
            ),
            Operator(
                "records",
                AText,
                "The records of this kind.",
                new("member", ATerm, "Whom they are about."),
                new("keptBy", ATerm, "The organisation that keeps them."),
                new("give", AText, "Only this value."),
                Where
            ),
        ];

    public static ImmutableArray<Variant> Conditions =>
        [
            Operator("all", new ListShape(ACondition), "All these conditions hold."),
            Operator("any", new ListShape(ACondition), "At least one of these conditions holds."),
            Operator("not", ACondition, "This condition does not hold."),
            Operator("each", AText, "Every row at this path meets a condition.", That),
            Operator("some", AText, "At least one row at this path meets a condition.", That),
            Operator(
                "field",
                ATerm,
                "The value to compare: a path or a computation.",
                new(
                    "op",
                    OneOf(Enum.GetValues<Definitions.Operator>().Select(ConditionJson.NameOf)),
                    "How to compare."
                ),
                new("value", Compared, "A literal, {\"field\": path} or a computation.")
            ),
        ];

    private static ListShape Terms => new(ATerm);
    private static Property Of => new("of", ATerm, "The value to which the rule is applied.");
    private static Property That => new("that", ACondition, "The condition for a row.");
    private static Property Where => new("where", TermsByName, "Only rows with these values.");
    private static Property With => new("with", TermsByName, "More columns, computed for each row.");

    private static ObjectShape Alternative =>
        CaseSensitive([new("when", ACondition, "Default: always."), Required("is", ATerm, "The value.")]);

    private static NamedShape Compared =>
        new("compared", () =>
            new OperatorShape([Operator("field", AText, "The value at this path."), .. Computations])
            {
                PlainTypes = ["string", "number", "boolean", "array"],
            }
        );

    private static OperatorShape TermOr(params ImmutableArray<Variant> others) =>
        new([.. others, .. Computations]) { PlainTypes = ["string", "number", "boolean"] };

    private static Variant Operator(string name, Shape operand, string description, params Property[] options) =>
        new(name, CaseSensitive([new(name, operand, description), .. options]), description);

    private static ObjectShape CaseSensitive(ImmutableArray<Property> properties) =>
        new(properties) { IsCaseSensitive = true };
}
