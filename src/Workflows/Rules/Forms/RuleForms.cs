namespace Procedures.Rules.Forms;

/// <summary>One form for each kind of content.</summary>
internal static class RuleForms
{
    public static readonly RuleForm Threshold = new ThresholdForm(),
        Duration = new DurationForm(),
        Count = new CountForm(),
        Flag = new FlagForm(),
        List = new ListForm(),
        Date = new DateForm(),
        Extension = new ExtensionForm(),
        ReminderSchedule = new ReminderScheduleForm(),
        Cap = new CapForm(),
        Grades = new GradesForm(),
        Bands = new BandsForm(),
        Gates = new GatesForm(),
        Criteria = new CriteriaForm(),
        Record = new RecordForm();

    /// <summary>The kinds of rule that an office can create. Its own procedures can then refer to them.</summary>
    public static readonly ImmutableArray<(string Id, RuleForm Form)> Creatable =
    [
        ("duration", Duration),
        ("count", Count),
        ("threshold", Threshold),
        ("flag", Flag),
        ("list", List),
        ("ladder", ReminderSchedule),
        ("grades", Grades),
        ("bands", Bands),
        ("record", Record),
    ];
}
