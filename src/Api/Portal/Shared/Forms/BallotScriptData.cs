using Procedures.Api.Application.Cases.Forms;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>The data that the page's script needs to show the result of a ballot while its votes are typed.</summary>
internal static class BallotScriptData
{
    public static string Serialize(BallotView ballot, Language language)
    {
        return JsonSerializer.Serialize(
            new
            {
                needed = ballot.Needed,
                present = ballot.PresentNeeded,
                grades = ballot.Grades.Select(grade => new
                {
                    id = grade.Id,
                    label = ballot.IsMixed && !grade.Decides
                        ? $"{grade.Short}{language.Say(", đề nghị cấp trên", ", proposed")}"
                        : grade.Short,
                    needed = grade.Needed,
                    sum = grade.Sum,
                }),
                words = new
                {
                    empty = language.Say("chưa nhập", "not entered"),
                    sum = language.Say("Cộng được {sum}, phải bằng {valid}", "The total is {sum} but must be {valid}"),
                    added = language.Say("cộng dồn {sum}", "cumulative total {sum}"),
                    none = language.Say($"Không {ballot.One} nào đạt", $"No {ballot.One} has enough votes"),
                    few = language.Say("Không đủ điều kiện họp", "No quorum"),
                },
            },
            JsonSerializerOptions.Web
        );
    }
}
