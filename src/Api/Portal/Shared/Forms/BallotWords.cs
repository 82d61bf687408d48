using Procedures.Api.Application.WorkItems;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>The data that the page's script needs to show the result of a ballot while its votes are typed.</summary>
internal static class BallotWords
{
    public static string Of(BallotView ballot, Language language)
    {
        var english = language == Language.English;
        return JsonSerializer.Serialize(
            new
            {
                needed = ballot.Needed,
                present = ballot.PresentNeeded,
                grades = ballot.Grades.Select(grade => new
                {
                    id = grade.Id,
                    label = ballot.IsMixed && !grade.Decides
                        ? $"{grade.Short}{(english ? ", proposed" : ", đề nghị cấp trên")}"
                        : grade.Short,
                    needed = grade.Needed,
                    sum = grade.Sum,
                }),
                words = new
                {
                    empty = english ? "not entered" : "chưa nhập",
                    sum = english ? "adds up to {sum}, must be {valid}" : "Cộng được {sum}, phải bằng {valid}",
                    added = english ? "added up {sum}" : "cộng dồn {sum}",
                    none = english ? $"No {ballot.One} reached" : $"Không {ballot.One} nào đạt",
                    few = english ? "No quorum" : "Không đủ điều kiện họp",
                },
            },
            JsonSerializerOptions.Web
        );
    }
}
