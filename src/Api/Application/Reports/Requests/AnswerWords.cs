namespace Procedures.Api.Application.Reports.Requests;

/// <summary>The words that a request's page and its workbook share.</summary>
public static class AnswerWords
{
    public static Text Describe(AnswerStatus status) =>
        status switch
        {
            AnswerStatus.Overdue => new("Quá hạn", "Overdue"),
            AnswerStatus.Returned => new("Đã trả lại", "Returned"),
            AnswerStatus.Awaited => new("Chưa trả lời", "Not answered"),
            AnswerStatus.Answered => new("Đã trả lời", "Answered"),
        };
}
