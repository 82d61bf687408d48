using Procedures.Organisations;

namespace Procedures.Figures;

/// <summary>Something that a report counts. The board, the forms of the level above and locked figures all refer to it by id.</summary>
/// <param name="Counts">what exactly is counted, in a few words</param>
public sealed record Figure(string Id, Text Name, Text Counts)
{
    public const string Committees = "committees",
        Grassroots = "grassroots",
        Cells = "cells",
        SmallCells = "small-cells",
        Members = "members",
        Admitted = "admitted",
        AdmittedDecided = "admitted-decided",
        StruckOff = "struck-off",
        Disciplined = "disciplined",
        VillageCommittees = "village-committees",
        VillageHeads = "village-heads",
        VillageSecretaries = "village-secretaries",
        VillageCells = "village-cells",
        Villages = "villages",
        Congresses = "congresses",
        VacantSeats = "vacant-seats",
        Rhythm = "rhythm",
        Informed = "informed",
        Proposals = "proposals",
        Tasks = "tasks",
        TasksInTime = "tasks-in-time",
        LateTransfers = "late-transfers",
        Growth = "growth",
        KindPrefix = "kinds.";

    /// <summary>True if the figure counts events during the period. False if it counts the state at the period's end.</summary>
    public bool IsFlow { get; init; }

    /// <summary>True if neither the register nor the cases can supply it. Somebody enters it by hand, with its source.</summary>
    public bool IsTyped { get; init; }

    /// <summary>There is a target for it each year.</summary>
    public bool HasTarget { get; init; }

    /// <summary>True if the figure counts people. A user who may not see those people gets no list.</summary>
    public bool IsOfPeople { get; init; }

    /// <summary>The label for the lines of its list that are counted. The next property labels those that could be counted but are not.</summary>
    public Text Counted { get; init; } = new("Đã có", "Counted");
    public Text Missing { get; init; } = new("Chưa có", "Not yet");

    public static readonly ImmutableArray<Figure> All =
    [
        new(
            Members,
            new("Tổng số đảng viên", "Members"),
            new(
                "đảng viên chính thức và dự bị, mỗi người ở một chi bộ",
                "full and probationary members, each counted in one cell"
            )
        )
        {
            IsOfPeople = true,
        },
        new(Admitted, new("Kết nạp đảng viên", "Admitted"), new("theo ngày tổ chức lễ kết nạp", "by ceremony date"))
        {
            IsFlow = true,
            HasTarget = true,
            IsOfPeople = true,
        },
        new(
            AdmittedDecided,
            new("Có quyết định kết nạp", "Admissions approved"),
            new("theo ngày quyết định", "by decision date")
        )
        {
            IsFlow = true,
            IsOfPeople = true,
        },
        new(
            StruckOff,
            new("Xóa tên", "Struck off"),
            new("chính thức và dự bị, theo ngày quyết định", "full and probationary members, by decision date")
        )
        {
            IsFlow = true,
            IsOfPeople = true,
        },
        new(
            Disciplined,
            new("Đảng viên bị kỷ luật", "Disciplined"),
            new("số của ủy ban kiểm tra", "as reported by the inspection commission")
        )
        {
            IsFlow = true,
            IsTyped = true,
        },
        new(
            Committees,
            new("Đảng bộ trực thuộc", "Subordinate committees"),
            new("theo loại tổ chức của ngày cuối kỳ", "by type at the end of the period")
        ),
        new(
            Grassroots,
            new("Tổ chức cơ sở đảng", "Grassroots organisations"),
            new("đảng bộ cơ sở và chi bộ cơ sở", "grassroots committees and cells")
        ),
        new(Cells, new("Chi bộ", "Cells"), new("kể cả chi bộ cơ sở", "including grassroots cells")),
        new(
            SmallCells,
            new("Chi bộ ít đảng viên chính thức", "Cells with few full members"),
            new("nhiều nhất một người trên mức tối thiểu", "no more than one above the minimum")
        ),
        new(
            VillageCommittees,
            new("Chi bộ thôn có chi ủy", "Village cells with a committee"),
            new(
                "chi bộ thôn, làng, tổ dân phố có từ 2 chi ủy viên",
                "village and neighbourhood cells with two or more committee members"
            )
        ),
        new(
            VillageHeads,
            new("Trưởng thôn là đảng viên", "Village heads who are Party members"),
            new("trên tổng số thôn, làng, tổ dân phố", "of all villages and neighbourhoods")
        )
        {
            Counted = new("Là đảng viên", "Members"),
            Missing = new("Chưa là đảng viên", "Not members"),
        },
        new(
            VillageSecretaries,
            new("Trưởng thôn là bí thư chi bộ", "Village heads who are cell secretaries"),
            new("trên tổng số thôn, làng, tổ dân phố", "of all villages and neighbourhoods")
        )
        {
            Counted = new("Là bí thư", "Secretaries"),
            Missing = new("Không là bí thư", "Others"),
        },
        new(
            VacantSeats,
            new("Cấp ủy còn khuyết", "Committees with vacant seats"),
            new("ít người hơn số lượng đại hội đã quyết định", "fewer members than their congress approved")
        ),
        new(
            Congresses,
            new("Chi bộ đã đại hội", "Cells that held their congress"),
            new("trên số chi bộ trong phạm vi của đợt", "of the cells in the campaign")
        )
        {
            Counted = new("Đã đại hội", "Held"),
            Missing = new("Chưa đại hội", "Not held"),
        },
        new(
            Rhythm,
            new("Chi bộ duy trì nền nếp sinh hoạt", "Cells that meet regularly"),
            new("họp đủ các tháng, có chuyên đề mỗi quý", "met every month, with a thematic meeting every quarter")
        )
        {
            IsFlow = true,
            Counted = new("Đủ các kỳ", "All meetings held"),
            Missing = new("Chưa đủ", "Some missed"),
        },
        new(
            Proposals,
            new("Kiến nghị đã trả lời", "Proposals answered"),
            new("trên số kiến nghị gửi lên cấp trên trong kỳ", "of those sent to a higher level in the period")
        )
        {
            IsFlow = true,
            Counted = new("Đã trả lời", "Answered"),
            Missing = new("Chưa trả lời", "Not answered"),
        },
        new(
            Informed,
            new("Đảng viên đã được quán triệt", "Members briefed"),
            new("cộng các văn bản đến hạn phổ biến trong kỳ", "across all documents due to be circulated in the period")
        )
        {
            IsFlow = true,
        },
        new(
            Tasks,
            new("Đề án, nhiệm vụ hoàn thành", "Tasks completed"),
            new("trên số việc của chương trình công tác đến hạn trong kỳ", "of work programme tasks due in the period")
        )
        {
            IsFlow = true,
            Counted = new("Hoàn thành", "Completed"),
            Missing = new("Quá hạn", "Overdue"),
        },
        new(
            TasksInTime,
            new("Hoàn thành đúng hạn đầu", "Completed by the original deadline"),
            new("trên số việc đã hoàn thành; dời hạn vẫn tính theo hạn đầu", "of completed tasks, ignoring extensions")
        )
        {
            IsFlow = true,
            Counted = new("Đúng hạn đầu", "On time"),
            Missing = new("Sau hạn đầu", "Late"),
        },
        new(
            LateTransfers,
            new("Chuyển sinh hoạt quá hạn", "Overdue transfers"),
            new("hồ sơ có việc đã quá hạn hôm nay", "cases that currently have an overdue task")
        ),
        .. OrganisationKinds.All.Select(kind => new Figure(
            KindPrefix + kind.Id,
            kind.Name,
            new("trên tổng số chi bộ", "of all cells")
        )),
        new(
            KindPrefix + OrganisationKinds.Unspecified,
            new("Chưa ghi loại hình", "Type not recorded"),
            new("trên tổng số chi bộ", "of all cells")
        ),
    ];

    public static Figure? Find(string id) => All.FirstOrDefault(figure => figure.Id == id);

    /// <summary>True for the figures that count cells by kind of place. Together they add up to all cells.</summary>
    public bool IsOfKind => Id.StartsWith(KindPrefix, StringComparison.Ordinal);
}
