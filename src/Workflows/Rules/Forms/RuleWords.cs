using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Rules.Forms;

/// <summary>What the ids inside rule values are called on screen.</summary>
internal static class RuleWords
{
    /// <summary>The dates of a case from which a period can be counted.</summary>
    public static ImmutableArray<FieldOption> Dates { get; } =
    [
        new("decisionDate", new("ngày ra quyết định", "the decision date")),
        new("probationEnd", new("ngày hết thời gian dự bị", "the end of probation")),
        new("ceremonyDate", new("ngày tổ chức lễ", "the ceremony date")),
        new("signedOn", new("ngày ký", "the date signed")),
    ];

    /// <summary>Families of list items that belong together. A user who edits a list chooses from its family.</summary>
    private static readonly ImmutableArray<ImmutableArray<FieldOption>> Families =
    [
        [
            new(
                "official-on-meeting-date",
                new("đảng viên có quyền biểu quyết vào ngày họp", "members eligible to vote on the meeting date")
            ),
            new("minus-suspended", new("không tính người đang bị đình chỉ sinh hoạt", "excluding suspended members")),
            new(
                "minus-prosecuted",
                new("không tính người bị khởi tố", "excluding members under criminal investigation")
            ),
            new(
                "minus-absent-delegates",
                new("không tính đại biểu vắng mặt suốt đại hội", "excluding delegates absent from the whole congress")
            ),
            new(
                "minus-exempt-and-absent",
                new("không tính người được miễn sinh hoạt mà vắng mặt", "excluding exempt members who are absent")
            ),
            new(
                "minus-temporary-elsewhere",
                new("không tính người đang sinh hoạt tạm thời nơi khác", "excluding members on temporary transfer")
            ),
            new(
                "minus-temporary-elsewhere-and-absent",
                new(
                    "không tính người sinh hoạt tạm thời nơi khác mà vắng mặt",
                    "excluding absent members on temporary transfer"
                )
            ),
            new(
                "minus-excused",
                new(
                    "không tính người vắng cả buổi có lý do được chấp nhận",
                    "excluding members excused from the whole meeting"
                )
            ),
            new("away-on-business-counts", new("tính cả người đi công tác", "including members away on business")),
            new("with-person-concerned", new("tính cả người được xem xét", "including the person concerned")),
        ],
        [
            new("primary", new("tiểu học", "primary school")),
            new("lower-secondary", new("trung học cơ sở", "lower secondary school")),
            new("upper-secondary", new("trung học phổ thông", "upper secondary school")),
            new("intermediate", new("trung cấp", "vocational school")),
            new("college", new("cao đẳng", "college")),
            new("university", new("đại học", "university")),
            new("master", new("thạc sĩ", "master's degree")),
            new("doctor", new("tiến sĩ", "doctorate")),
        ],
        [
            new("year:certificate", new("hằng năm: giấy khen", "annual: certificate")),
            new("year:diploma", new("hằng năm: bằng khen", "annual: certificate of merit")),
            new("five-years:certificate", new("5 năm: giấy khen", "five years: certificate")),
            new("five-years:diploma", new("5 năm: bằng khen", "five years: certificate of merit")),
        ],
        [
            new("left-voluntarily", new("tự xin ra khỏi Đảng", "resigned from the Party")),
            new("quit-party-life", new("tự bỏ sinh hoạt đảng", "abandoned Party activities")),
            new("serious-disunity", new("gây mất đoàn kết nội bộ nghiêm trọng", "caused serious internal division")),
            new("corruption-conviction", new("bị kết án vì tham nhũng", "convicted of corruption")),
            new(
                "serious-crime-conviction",
                new("bị kết án về tội nghiêm trọng trở lên", "convicted of a serious crime or worse")
            ),
        ],
        [
            new("event-day-not-counted", new("không tính ngày xảy ra việc", "the day of the event is not counted")),
            new("due-day-included", new("tính cả ngày đến hạn", "the due date is included")),
            new(
                "late-from-next-midnight",
                new("quá hạn từ 0 giờ ngày hôm sau", "overdue from the start of the next day")
            ),
            new("starts-on-any-day", new("bắt đầu tính từ bất kỳ ngày nào", "it may begin on any day")),
        ],
        [
            new("violatedUntil", new("từ ngày chấm dứt vi phạm", "from the end of the violation")),
            new("discoveredOn", new("từ ngày phát hiện", "from its discovery")),
            new(
                "minus-criminal-procedure",
                new("trừ thời gian tố tụng hình sự", "excluding time in criminal proceedings")
            ),
            new("minus-deferred", new("trừ thời gian chưa xem xét", "excluding periods of deferral")),
        ],
        [
            new("announcedOn", new("từ ngày công bố", "from the announcement")),
            new("signedOn", new("từ ngày ký", "from the date signed")),
        ],
        [
            new(
                "stage",
                new("tập thể trước, cùng ngày là được", "the leadership team first, which can be on the same day")
            ),
            new(
                "final",
                new(
                    "quyết định của tập thể ký trước khi chi bộ bỏ phiếu",
                    "the decision on the leadership team is signed before the cell votes"
                )
            ),
        ],
    ];

    /// <summary>Returns the options for a list. Empty if its items are free text.</summary>
    public static ImmutableArray<FieldOption> FamilyOf(ImmutableArray<string> items) =>
        Families.FirstOrDefault(family => items.All(item => family.Any(option => option.Id == item)), []);

    /// <summary>
    /// Returns the post@place options for a rule: those that any rule already uses, the common ones, the office's own
    /// posts, and the current values.
    /// </summary>
    public static ImmutableArray<FieldOption> PostOptions(
        RuleFormContext context,
        params IEnumerable<string?> current
    ) =>
        [
            .. context
                .Rules.All.SelectMany(value =>
                    value.Content switch
                    {
                        ReminderScheduleRule schedule => schedule.Ladder.Rungs.SelectMany(reminder => reminder.To),
                        ExtensionRule extension => [extension.By],
                        _ => [],
                    }
                )
                .Concat(CommonRecipients)
                .Concat(
                    context
                        .Roles.Kinds.Where(post => !post.Retired && !Roles.Shipped.IsKnown(post.Id))
                        .Select(post => $"{post.Id}@{Places.Grassroots}")
                )
                .Where(who => who.Contains('@', StringComparison.Ordinal))
                .Concat(current.OfType<string>())
                .Distinct()
                .Order(StringComparer.Ordinal)
                .Select(who => new FieldOption(who, RecipientLabel(who, context.Roles))),
        ];

    private static readonly string[] CommonRecipients =
    [
        .. from role in new[] { Roles.CommitteeSecretary, Roles.OrganisationOfficer, Roles.OrganisationHead }
        from place in new[] { Places.Grassroots, Places.Above, Places.Decider }
        select $"{role}@{place}",
    ];

    /// <summary>Returns the label of a recipient such as "handler" or "organisation-officer@above".</summary>
    public static Text RecipientLabel(string who, Roles roles) =>
        who.Split('@') switch
        {
            ["handler"] => new("Người đang xử lý", "Assignee"),
            ["head"] => new("Người đứng đầu nơi xử lý", "Head of the assignee’s unit"),
            [var role, var place] => new(
                $"{roles.NameOf(role)} – {PlaceLabel(place).Vi}",
                $"{roles.LabelOf(role).En} – {PlaceLabel(place).En}"
            ),
            [var role, ..] => roles.LabelOf(role),
            [] => new(who),
        };

    private static Text PlaceLabel(string place) =>
        Places.All.FirstOrDefault(entry => entry.Id == place).Name ?? new(place);
}
