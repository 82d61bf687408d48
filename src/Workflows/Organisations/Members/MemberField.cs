namespace Procedures.Organisations;

/// <summary>A value of a person's record that may be edited or changed by a list.</summary>
/// <param name="Id">the field's name in forms, the API and the audit log</param>
/// <param name="Read">the value; equal values are no change</param>
/// <param name="Take">returns the first record with this field's value copied from the second</param>
public sealed record MemberField(
    string Id,
    Text Name,
    Func<MemberRecord, object?> Read,
    Func<MemberRecord, MemberRecord, MemberRecord> Take
)
{
    /// <summary>Whether the value can change from a day on. Other values, such as a birth date, can only be corrected for all days.</summary>
    public bool Becomes { get; private init; }

    /// <summary>The fields in the order in which forms show them.</summary>
    public static readonly ImmutableArray<MemberField> All =
    [
        new("name", new("Họ và tên", "Name"), member => member.Name, (member, from) => member with { Name = from.Name })
        {
            Becomes = true,
        },
        new(
            "birthDate",
            new("Ngày sinh", "Date of birth"),
            member => member.Born,
            (member, from) => member with { BirthDate = from.BirthDate, BirthKnown = from.BirthKnown }
        ),
        new("sex", new("Giới tính", "Sex"), member => member.Sex, (member, from) => member with { Sex = from.Sex }),
        new(
            "ethnicity",
            new("Dân tộc", "Ethnicity"),
            member => member.Ethnicity,
            (member, from) => member with { Ethnicity = from.Ethnicity }
        ),
        new("cell", new("Chi bộ", "Cell"), member => member.Cell, (member, from) => member with { Cell = from.Cell })
        {
            Becomes = true,
        },
        new(
            "state",
            new("Diện", "Status"),
            member => member.State,
            (member, from) => member with { State = from.State }
        ),
        new(
            "decisionDate",
            new("Ngày quyết định kết nạp", "Admission decision date"),
            member => member.DecisionDate,
            (member, from) => member with { DecisionDate = from.DecisionDate }
        ),
        new(
            "admissionDecisionNo",
            new("Số quyết định kết nạp", "Admission decision number"),
            member => member.AdmissionDecisionNo,
            (member, from) => member with { AdmissionDecisionNo = from.AdmissionDecisionNo }
        ),
        new(
            "joinDate",
            new("Ngày vào Đảng", "Admitted"),
            member => member.Joined,
            (member, from) => member with { JoinDate = from.JoinDate, JoinKnown = from.JoinKnown }
        ),
        new(
            "probationEnd",
            new("Hết thời gian dự bị", "Probation ends"),
            member => member.ProbationEnd,
            (member, from) => member with { ProbationEnd = from.ProbationEnd }
        ),
        new(
            "officialDate",
            new("Ngày chính thức", "Full member since"),
            member => member.OfficialDate,
            (member, from) => member with { OfficialDate = from.OfficialDate }
        ),
        new(
            "recognitionDecisionNo",
            new("Số quyết định công nhận", "Recognition decision number"),
            member => member.RecognitionDecisionNo,
            (member, from) => member with { RecognitionDecisionNo = from.RecognitionDecisionNo }
        ),
        new(
            "votingFrom",
            new("Được biểu quyết từ", "Eligible to vote from"),
            member => member.VotingFrom,
            (member, from) => member with { VotingFrom = from.VotingFrom }
        ),
        new(
            "memberNumber",
            new("Số lý lịch", "Member number"),
            member => member.MemberNumber,
            (member, from) => member with { MemberNumber = from.MemberNumber }
        )
        {
            Becomes = true,
        },
        new(
            "exempt",
            new("Được miễn công tác và sinh hoạt đảng", "Exempt from Party activities"),
            member => member.Exempt,
            (member, from) => member with { Exempt = from.Exempt }
        )
        {
            Becomes = true,
        },
        new(
            "suspended",
            new("Đang bị đình chỉ sinh hoạt đảng", "Suspended from Party activities"),
            member => member.Suspended,
            (member, from) => member with { Suspended = from.Suspended }
        )
        {
            Becomes = true,
        },
        new(
            "temporaryElsewhere",
            new("Đang sinh hoạt tạm thời nơi khác", "Temporarily transferred out"),
            member => member.TemporaryElsewhere,
            (member, from) =>
                member with
                {
                    TemporaryElsewhere = from.TemporaryElsewhere,
                    Host = from.TemporaryElsewhere ? member.Host : null,
                }
        )
        {
            Becomes = true,
        },
        new(
            "temporaryHere",
            new("Sinh hoạt tạm thời tại đây", "Temporarily transferred in"),
            member => member.TemporaryHere,
            (member, from) => member with { TemporaryHere = from.TemporaryHere }
        )
        {
            Becomes = true,
        },
        new(
            "transferPending",
            new("Đang làm thủ tục chuyển sinh hoạt", "Transfer in progress"),
            member => member.TransferPending,
            (member, from) => member with { TransferPending = from.TransferPending }
        )
        {
            Becomes = true,
        },
        new(
            "overseas",
            new("Đang ở nước ngoài", "Abroad"),
            member => member.Overseas,
            (member, from) => member with { Overseas = from.Overseas }
        )
        {
            Becomes = true,
        },
    ];

    public static MemberField Get(string id) => All.Single(field => field.Id == id);

    /// <summary>The field of one of <see cref="MemberDetails"/>.</summary>
    public static MemberField OfDetail(string id) =>
        new(
            id,
            MemberDetails.LabelOf(id),
            member => member.Details[id],
            (member, from) => member with { Details = member.Details.With(id, from.Details[id]) }
        )
        {
            Becomes = true,
        };

    public static ImmutableArray<MemberField> DifferingFields(MemberRecord one, MemberRecord other) =>
        [
            .. All.Where(field => !Equals(field.Read(one), field.Read(other))),
            .. one.Details.DifferingIds(other.Details).Select(OfDetail),
        ];

    /// <summary>The value in words; empty when there is none.</summary>
    public Text Print(MemberRecord record, Func<OrganisationId, Text>? organisation = null) =>
        Read(record) switch
        {
            null => new(""),
            bool yes => yes ? new("có", "yes") : new("không", "no"),
            DateOnly day => new(day.Print()),
            OrganisationId cell => organisation?.Invoke(cell) ?? new($"#{cell}"),
            string word => Id switch
            {
                "state" => MemberStates.LabelOf(word),
                "ethnicity" => Ethnicities.LabelOf(word),
                "sex" => word switch
                {
                    "male" => new("Nam", "male"),
                    "female" => new("Nữ", "female"),
                    _ => new(word),
                },
                _ => new(word),
            },
            var other => new(other.ToString() ?? ""),
        };

    /// <summary>"Ngày sinh: 1961 → 25/09/1961".</summary>
    public Text DescribeChange(MemberRecord from, MemberRecord to, Func<OrganisationId, Text>? organisation = null) =>
        Changes.Describe(Name, Print(from, organisation), Print(to, organisation));
}

/// <summary>Formats the change of a value for the audit log, previews and histories.</summary>
internal static class Changes
{
    public static Text Describe(Text name, Text before, Text after) =>
        new(
            $"{name.Vi}: {DashIfEmpty(before.Vi)} → {DashIfEmpty(after.Vi)}",
            $"{name.En}: {DashIfEmpty(before.En)} → {DashIfEmpty(after.En)}"
        );

    public static Text Join(IEnumerable<Text> lines)
    {
        var all = lines.ToArray();
        return new(string.Join("; ", all.Select(line => line.Vi)), string.Join("; ", all.Select(line => line.En)));
    }

    private static string DashIfEmpty(string value) => value.Length > 0 ? value : "–";
}
