using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Portal.Cases.Starting;

/// <summary>A situation of a member that needs no case. An officer writes it into the register.</summary>
/// <param name="Editing">the officer's act</param>
/// <param name="Proposing">the act by which a cell's secretary asks the officer for it</param>
internal sealed record RegisterSituation(Situation Situation, string Editing, string Proposing)
{
    /// <summary>Takes the place of a procedure in the address of the start page.</summary>
    public const string RouteSegment = "register";

    private static readonly Situation Death = new("death", new("Từ trần", "A member has died"))
    {
        Follows = new(
            "Cán bộ tổ chức ghi vào danh sách đảng viên.",
            "The organisation officer enters it in the register."
        ),
        Needs = new("Chỉ cần ngày mất", "Only the date of death is needed"),
        Words = "chết, qua đời, death",
        Icon = "flower",
        Order = 55,
    };

    private static readonly Situation WrongRecord = new(
        "wrong-record",
        new("Sai họ tên, ngày tháng", "A name or date is wrong")
    )
    {
        Follows = new(
            "Cán bộ tổ chức sửa trong danh sách; bản cũ vẫn được lưu.",
            "The organisation officer corrects the register; the old entry is kept."
        ),
        Words = "sai ngày sinh, lý lịch, sửa thông tin",
        Icon = "pencil",
    };

    public static readonly RegisterSituation[] All =
    [
        new(Death, Editing: "end", Proposing: "report-death"),
        new(WrongRecord, Editing: "correct", Proposing: "propose"),
    ];

    /// <summary>Links to the page on which the user chooses the member.</summary>
    public SituationLink Link =>
        new(Situation, Subject.Member, $"/cases/start/{RouteSegment}?situation={Situation.Id}");

    public SituationLink LinkFor(int member, bool proposes) =>
        Link with
        {
            Address = $"/members/{member}/edit/{(proposes ? Proposing : Editing)}",
        };
}
