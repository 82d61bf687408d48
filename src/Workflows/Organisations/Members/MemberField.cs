using System.Collections.Immutable;
using System.Globalization;

namespace Procedures.Organisations;

/// <summary>A value of a person's record that may be edited or changed by a list.</summary>
/// <param name="Id">as forms, the API and protocols name it</param>
/// <param name="Read">the value; equal values are no change</param>
/// <param name="Take">the first record with this value of the second</param>
public sealed record MemberField(
    string Id,
    Text Name,
    Func<MemberRecord, object?> Read,
    Func<MemberRecord, MemberRecord, MemberRecord> Take
)
{
    /// <summary>Whether it can become another from a day on; what cannot (a birth date) can only have been wrong all along.</summary>
    public bool Becomes { get; private init; }

    /// <summary>The fields in the order in which forms show them.</summary>
    public static readonly ImmutableArray<MemberField> All =
    [
        new("name", new("Họ và tên", "Name"), one => one.Name, (one, from) => one with { Name = from.Name })
        {
            Becomes = true,
        },
        new(
            "birthDate",
            new("Ngày sinh", "Date of birth"),
            one => one.Born,
            (one, from) => one with { BirthDate = from.BirthDate, BirthKnown = from.BirthKnown }
        ),
        new("sex", new("Giới tính", "Sex"), one => one.Sex, (one, from) => one with { Sex = from.Sex }),
        new(
            "ethnicity",
            new("Dân tộc", "Ethnicity"),
            one => one.Ethnicity,
            (one, from) => one with { Ethnicity = from.Ethnicity }
        ),
        new("cell", new("Chi bộ", "Cell"), one => one.Cell, (one, from) => one with { Cell = from.Cell })
        {
            Becomes = true,
        },
        new("state", new("Diện", "State"), one => one.State, (one, from) => one with { State = from.State }),
        new(
            "decisionDate",
            new("Ngày quyết định kết nạp", "Decision on admission"),
            one => one.DecisionDate,
            (one, from) => one with { DecisionDate = from.DecisionDate }
        ),
        new(
            "admissionDecisionNo",
            new("Số quyết định kết nạp", "Number of the decision on admission"),
            one => one.AdmissionDecisionNo,
            (one, from) => one with { AdmissionDecisionNo = from.AdmissionDecisionNo }
        ),
        new(
            "joinDate",
            new("Ngày vào Đảng", "Admitted"),
            one => one.Joined,
            (one, from) => one with { JoinDate = from.JoinDate, JoinKnown = from.JoinKnown }
        ),
        new(
            "probationEnd",
            new("Hết thời gian dự bị", "Probation ends"),
            one => one.ProbationEnd,
            (one, from) => one with { ProbationEnd = from.ProbationEnd }
        ),
        new(
            "officialDate",
            new("Ngày chính thức", "Full member since"),
            one => one.OfficialDate,
            (one, from) => one with { OfficialDate = from.OfficialDate }
        ),
        new(
            "recognitionDecisionNo",
            new("Số quyết định công nhận", "Number of the decision on recognition"),
            one => one.RecognitionDecisionNo,
            (one, from) => one with { RecognitionDecisionNo = from.RecognitionDecisionNo }
        ),
        new(
            "votingFrom",
            new("Được biểu quyết từ", "Votes since"),
            one => one.VotingFrom,
            (one, from) => one with { VotingFrom = from.VotingFrom }
        ),
        new(
            "memberNumber",
            new("Số lý lịch", "Member number"),
            one => one.MemberNumber,
            (one, from) => one with { MemberNumber = from.MemberNumber }
        )
        {
            Becomes = true,
        },
        new(
            "exempt",
            new("Được miễn công tác và sinh hoạt đảng", "Excused from Party life"),
            one => one.Exempt,
            (one, from) => one with { Exempt = from.Exempt }
        )
        {
            Becomes = true,
        },
        new(
            "suspended",
            new("Đang bị đình chỉ sinh hoạt đảng", "Party life suspended"),
            one => one.Suspended,
            (one, from) => one with { Suspended = from.Suspended }
        )
        {
            Becomes = true,
        },
        new(
            "temporaryElsewhere",
            new("Đang sinh hoạt tạm thời nơi khác", "Active elsewhere for a time"),
            one => one.TemporaryElsewhere,
            (one, from) => one with { TemporaryElsewhere = from.TemporaryElsewhere }
        )
        {
            Becomes = true,
        },
        new(
            "temporaryHere",
            new("Sinh hoạt tạm thời tại đây", "Active here for a time"),
            one => one.TemporaryHere,
            (one, from) => one with { TemporaryHere = from.TemporaryHere }
        )
        {
            Becomes = true,
        },
        new(
            "transferPending",
            new("Đang làm thủ tục chuyển sinh hoạt", "Transfer under way"),
            one => one.TransferPending,
            (one, from) => one with { TransferPending = from.TransferPending }
        )
        {
            Becomes = true,
        },
        new(
            "overseas",
            new("Đang ở nước ngoài", "Abroad"),
            one => one.Overseas,
            (one, from) => one with { Overseas = from.Overseas }
        )
        {
            Becomes = true,
        },
    ];

    public static ImmutableArray<MemberField> Differing(MemberRecord one, MemberRecord other) =>
        [.. All.Where(field => !Equals(field.Read(one), field.Read(other)))];

    /// <summary>The value in words; empty when there is none.</summary>
    public Text Print(MemberRecord record, Func<OrganisationId, bool, string>? organisation = null) =>
        Read(record) switch
        {
            null => new(""),
            bool yes => yes ? new("có", "yes") : new("không", "no"),
            DateOnly day => new(day.ToString("dd/MM/yyyy", CultureInfo.InvariantCulture)),
            OrganisationId cell => new(
                organisation?.Invoke(cell, false) ?? $"#{cell}",
                organisation?.Invoke(cell, true)
            ),
            string word => Id switch
            {
                "state" => new(MemberStates.NameOf(word), MemberStates.NameOf(word, true)),
                "ethnicity" => new(Ethnicities.NameOf(word), Ethnicities.NameOf(word, true)),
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
    public Text Change(MemberRecord from, MemberRecord to, Func<OrganisationId, bool, string>? organisation = null) =>
        Changes.Say(Name, Print(from, organisation), Print(to, organisation));
}

/// <summary>How a change of a value is written in protocols, previews and histories.</summary>
internal static class Changes
{
    public static Text Say(Text name, Text before, Text after) =>
        new($"{name.Vi}: {Or(before.Vi)} → {Or(after.Vi)}", $"{name.En}: {Or(before.En)} → {Or(after.En)}");

    public static Text Join(IEnumerable<Text> lines)
    {
        var all = lines.ToArray();
        return new(string.Join("; ", all.Select(line => line.Vi)), string.Join("; ", all.Select(line => line.En)));
    }

    private static string Or(string value) => value.Length > 0 ? value : "–";
}
