using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Designing;

/// <summary>The reasons why a workflow is not accepted, published or deleted.</summary>
public static class DefinitionRefusals
{
    public static readonly Refusal NotJson = new(
        "not-json",
        "Tệp không phải JSON hợp lệ, hoặc không phải một bản vẽ quy trình.",
        "The file is not valid JSON, or is not a workflow."
    );
    public static readonly Refusal EmptyOrNotUtf8 = new(
        NotJson.Code,
        "Tệp trống, hoặc chữ trong tệp không ở dạng UTF-8. Đề nghị lưu lại tệp dạng UTF-8.",
        "The file is empty or is not encoded as UTF-8. Save it as UTF-8."
    );
    public static readonly Refusal TooLarge = new(
        "too-large",
        "Bản vẽ lớn hơn 20 MB nên không nhận được. Một quy trình thường chỉ vài trăm kB; đề nghị kiểm tra lại tệp.",
        "The workflow exceeds the 20 MB limit. Most are only a few hundred kB, so check the file."
    );
    public static readonly Refusal NotAFlowchart = new(
        "not-a-flowchart",
        "Chỉ nhận quy trình vẽ bằng sơ đồ (Flowchart). Đề nghị chọn loại Flowchart khi tạo.",
        "Only flowcharts are supported. Choose Flowchart when you create a procedure."
    );
    public static readonly Refusal NameMissing = new(
        "name-missing",
        "Đề nghị đặt tên cho quy trình (tối đa 200 ký tự).",
        "Enter a name for the procedure (up to 200 characters)."
    );
    public static readonly Refusal UnknownFormat = new(
        "unknown-format",
        "Tệp này không phải định dạng Elsa 3 (phiên bản khác) nên không đọc được.",
        "This file cannot be read because it is not in Elsa 3 format."
    );
    public static readonly Refusal StaleDraft = new(
        "stale-draft",
        "Người khác vừa lưu quy trình này sau khi đồng chí mở. Phần đồng chí đang sửa vẫn còn trên trang; đề nghị mở bản mới nhất để so sánh rồi lưu lại.",
        "Someone else has saved this procedure since you opened it. Your changes are still on this page. "
            + "Open the latest draft, compare the two and save again."
    );
    public static readonly Refusal DraftExists = new(
        "already-exists",
        "Quy trình này đang có bản nháp chưa công bố; nhập tệp sẽ ghi đè bản nháp đó. Đề nghị xác nhận ghi đè, hoặc công bố hay xóa bản nháp trước.",
        "Importing will overwrite this procedure's unpublished draft. Confirm the overwrite, or publish or "
            + "delete the draft first."
    );
    public static readonly Refusal NoSuchDefinition = new(
        "no-such-definition",
        "Không tìm thấy quy trình hoặc phiên bản này.",
        "Procedure or version not found."
    );
    public static readonly Refusal InUse = new(
        "in-use",
        "Không xóa được: có hồ sơ đang dùng phiên bản này, hoặc phiên bản đang có hiệu lực. Đề nghị ngừng công bố thay vì xóa.",
        "This version cannot be deleted because it is in force or cases are using it. Unpublish it instead."
    );
    public static readonly Refusal HasRestrictedContent = new(
        InUse.Code,
        "Phiên bản đã công bố có nội dung hạn chế thì không xóa được. Đồng chí có thể thôi dùng quy trình.",
        "A published version with restricted content cannot be deleted. You can stop using the procedure."
    );
    public static readonly Refusal OpenedElsewhere = new(
        "opened-elsewhere",
        "Hồ sơ được mở ở trang của cán bộ, cho một người hoặc một tổ chức cụ thể; bản nháp thì chạy thử trong trang Quy trình.",
        "Open cases in the portal, for a specific person or organisation. To simulate a draft, go to the "
            + "Procedures page."
    );

    public static Refusal TooManySteps(int count, int most) =>
        new(
            "too-many-steps",
            $"Quy trình có {count} bước; tối đa {most}. Đề nghị tách thành nhiều quy trình.",
            $"The procedure has {Plural.Format(count, "step")}, but the limit is {Numbers.Format(most).En}. Split it "
                + "into smaller procedures."
        );

    public static Refusal BadId(string id)
    {
        var shown = id.Length <= 60 ? id : id[..60] + "…";
        return new(
            "bad-id",
            $"Mã quy trình “{shown}” phải viết thường không dấu, nối bằng gạch ngang, tối đa 100 ký tự.",
            $"The ID “{shown}” must be unaccented lower-case words joined by hyphens, up to 100 characters."
        );
    }

    public static Refusal HasScriptExpressions(IEnumerable<string> places) =>
        new(
            "script-expressions",
            $"Tệp có biểu thức viết bằng mã lập trình ({string.Join(", ", places)}) mà hệ thống không chạy. Đề nghị thay bằng điều kiện rồi nhập lại.",
            $"The file contains code expressions ({string.Join(", ", places)}), which are not supported. "
                + "Replace them with conditions and import it again."
        );

    /// <summary>Errors of a workflow, each by its path.</summary>
    public static Refusal ToRefusal(IEnumerable<DefinitionProblem> problems) =>
        new Refusal(
            "definition-has-errors",
            "Quy trình còn lỗi nên chưa công bố được; bản nháp đã lưu.",
            "The procedure was not published because it still has errors. Your draft has been saved."
        ) with
        {
            Errors = ImmutableSortedDictionary.CreateRange(
                problems
                    .GroupBy(problem => problem.Node is null ? problem.Path : $"{problem.Node}.{problem.Path}")
                    .Select(group =>
                        KeyValuePair.Create(
                            group.Key,
                            ImmutableArray.CreateRange(group.Select(problem => problem.Sentence))
                        )
                    )
            ),
        };
}
