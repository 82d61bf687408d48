using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>The questions about titles. An answer applies to everybody who has that title.</summary>
public static class TitleQuestions
{
    public const string Prefix = "title/",
        Commune = "commune";

    internal static string IdOf(PartyTitle title) => Prefix + title.Key;

    internal static ReadQuestion WhichCommittee(PartyTitle title) =>
        new(
            IdOf(title),
            new Text(
                $"Trên chi bộ có nhiều cấp đảng ủy. “{title.Words}” là của đảng ủy nào?",
                $"There are several committees above the cell. Which one does “{title.Words}” refer to?"
            ),
            [
                new("nearest", new Text("Đảng ủy ngay trên chi bộ", "The one directly above the cell")),
                new(Commune, new Text("Đảng ủy xã, phường", "The commune or ward committee")),
            ]
        );

    internal static ReadQuestion WhichBody(PartyTitle title, Bodies bodies)
    {
        string[] offered =
        [
            Bodies.CellCommittee,
            Bodies.FullCommittee,
            Bodies.StandingCommittee,
            Bodies.InspectionCommission,
        ];
        return new(
            IdOf(title),
            new Text(
                $"Chưa hiểu chức vụ “{title.Words}”. Người giữ chức vụ này là ủy viên của tập thể nào?",
                $"The title “{title.Words}” was not recognised. Which body is its holder a member of?"
            ),
            [
                new("none", new Text("Không phải ủy viên", "None")),
                .. offered.Select(body => new ReadChoice(body, bodies.Find(body)!.Name)),
            ]
        );
    }
}
