using System.Text.Json.Serialization;
using Procedures.Deadlines;

namespace Procedures.Rules;

/// <summary>
/// One value of a rule for a period of time. No number from a regulation is written in code or in a procedure. Steps name the rule's id,
/// and the day of the event (never the day of data entry) selects the value.
/// </summary>
/// <param name="Version">distinguishes the values of one id; a case records it with the id</param>
/// <param name="Basis">null where the value is our own assumption; <paramref name="Note"/> then says why</param>
/// <param name="From">the first day on which it applies</param>
/// <param name="To">the last day on which it applies; null: it applies until a newer value of the same id and scope
/// begins</param>
/// <param name="Scope">"country", or the code of a province, whose value takes precedence over the national one</param>
/// <param name="Vi">what the value says, in words</param>
/// <param name="ShortVi">the wording for sentences where the content itself does not read well: "18 tuổi" for 216 months</param>
public sealed record RuleValue(
    string Id,
    string Version,
    RuleContent Content,
    LegalBasis? Basis,
    DateOnly From,
    DateOnly? To,
    string Scope,
    Confidence State,
    string Vi,
    string En,
    string? Note = null,
    string? ShortVi = null,
    string? ShortEn = null
)
{
    public const string Country = "country";

    [JsonIgnore]
    public ThresholdRule Threshold => ContentAs<ThresholdRule>();

    [JsonIgnore]
    public DurationRule Duration => ContentAs<DurationRule>();

    [JsonIgnore]
    public int Count => ContentAs<CountRule>().Count;

    [JsonIgnore]
    public bool On => ContentAs<FlagRule>().On;

    [JsonIgnore]
    public ImmutableArray<string> Items => ContentAs<ListRule>().Items;

    [JsonIgnore]
    public string Date => ContentAs<DateRule>().Date;

    [JsonIgnore]
    public ExtensionRule Extension => ContentAs<ExtensionRule>();

    [JsonIgnore]
    public ReminderSchedule Ladder => ContentAs<ReminderScheduleRule>().Ladder;

    [JsonIgnore]
    public CapRule Cap => ContentAs<CapRule>();

    [JsonIgnore]
    public GradesRule Grades => ContentAs<GradesRule>();

    [JsonIgnore]
    public BandsRule Bands => ContentAs<BandsRule>();

    [JsonIgnore]
    public GatesRule Gates => ContentAs<GatesRule>();

    [JsonIgnore]
    public CriteriaRule Criteria => ContentAs<CriteriaRule>();

    /// <summary>
    /// The text for papers and emails, with the source if there is one. Only the person who prepares a paper sees that a value is assumed;
    /// the paper never says so.
    /// </summary>
    [JsonIgnore]
    public Text Cited => Basis is null ? new(Vi, En) : new(ViWithSource, EnWithSource);

    /// <summary>The words and the source, as screens show them: "ít nhất 2/3 … – 208-QĐ/TW, 26-7-2026"; an assumed value says that it is assumed.</summary>
    [JsonIgnore]
    public string ViWithSource => Basis is null ? $"{Vi} – giả định, chờ xác nhận" : $"{Vi} – {Basis}";

    [JsonIgnore]
    public string EnWithSource => Basis is null ? $"{En} – assumed, to be confirmed" : $"{En} – {Basis}";

    /// <summary>The value in a few words: "60 ngày làm việc", "ít nhất 2/3", "18 tuổi". Null if it has no short form.</summary>
    [JsonIgnore]
    public Text? Short => ShortVi is not null ? new(ShortVi, ShortEn) : DescribeBriefly(Content);

    /// <summary>Returns the short wording that is derived from the content alone.</summary>
    internal static Text? DescribeBriefly(RuleContent content) =>
        content switch
        {
            DurationRule { Duration: var duration } => new(duration.Vi, duration.En),
            ExtensionRule { AtMost: var most } => new($"đến {most.Vi}", $"up to {most.En}"),
            ThresholdRule { Threshold: var threshold } => new(threshold.Vi, threshold.En),
            CountRule { Count: var count } => new($"{count}", $"{count}"),
            FlagRule { On: var on } => on ? new("có", "yes") : new("không", "no"),
            CapRule { Part: var part, Whole: var whole } => new(
                $"nhiều nhất {part}/{whole}",
                $"at most {part}/{whole}"
            ),
            ListRule { Items.Length: var length } => new($"{length} mục", $"{Plural.Format(length, "item")}"),
            GradesRule { Grades.Length: var length } => new($"{length} mức", $"{Plural.Format(length, "grade")}"),
            BandsRule { Bands.Length: var length } => new($"{length} mức điểm", $"{Plural.Format(length, "band")}"),
            GatesRule { Gates.Length: var length } => new(
                $"{length} điều kiện",
                $"{Plural.Format(length, "restriction")}"
            ),
            CriteriaRule { Criteria.Length: var length } => new(
                $"{length} tiêu chí",
                $"{Plural.Format(length, "criterion", "criteria")}"
            ),
            _ => null,
        };

    /// <summary>Whether the day is within from and to.</summary>
    public bool CoversDay(DateOnly day) => From <= day && (To is null || day <= To);

    /// <summary>The reference that a case stores when it uses this value: "id@version".</summary>
    [JsonIgnore]
    public string Recorded => $"{Id}@{Version}";

    private T ContentAs<T>()
        where T : RuleContent => Content as T ?? throw new UnfitRule(Id, Content.GetType().Name, typeof(T).Name);

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Id} {Version}");
}
