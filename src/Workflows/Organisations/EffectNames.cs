namespace Procedures.Organisations;

/// <summary>What the kinds of <see cref="RegisterEffect"/> and their values are called on screen.</summary>
public static class EffectNames
{
    private static readonly Dictionary<string, Text> Kinds = new()
    {
        ["person-became-applicant"] = new("Vào danh sách người xin vào Đảng", "Becomes an applicant"),
        ["returned-to-sympathiser"] = new("Về danh sách cảm tình Đảng", "Becomes a sympathiser again"),
        ["admission-decided"] = new("Ghi quyết định kết nạp", "The admission decision is recorded"),
        ["admission-decision-lapsed"] = new("Quyết định kết nạp hết hiệu lực", "The admission decision lapses"),
        ["became-probationary"] = new("Vào danh sách đảng viên dự bị", "Becomes a probationary member"),
        ["member-record-made"] = new("Lập lý lịch, phiếu đảng viên", "The member's record is created"),
        ["details-noted"] = new("Ghi thông tin cá nhân vào sổ", "Personal details are recorded"),
        ["became-official"] = new("Công nhận đảng viên chính thức", "Becomes a full member"),
        ["struck-off-probationary"] = new("Xóa tên đảng viên dự bị", "A probationary member is struck off"),
        ["helper-assigned"] = new("Phân công người giúp đỡ", "A mentor is assigned"),
        ["moved-to-cell"] = new("Chuyển sinh hoạt đến chi bộ", "Moves to another cell"),
        ["membership-ended"] = new("Ra khỏi danh sách đảng viên", "Membership ends"),
        ["marked"] = new("Ghi tình trạng kèm theo", "An additional status is set"),
        ["unmarked"] = new("Bỏ tình trạng kèm theo", "An additional status ends"),
        ["moved-out"] = new("Chuyển đi ngoài tỉnh", "Moves out of the province"),
        ["moved-in"] = new("Từ ngoài tỉnh trở về", "Returns to the province"),
        ["membership-restored"] = new("Khôi phục đảng tịch", "Membership is restored"),
        ["post-given"] = new("Giao chức danh, bổ sung cấp ủy", "A post or seat is assigned"),
        ["post-ended"] = new("Thôi chức danh, thôi cấp ủy", "A post or seat ends"),
        ["seats-set"] = new("Cấp ủy mới (cả danh sách)", "A new committee takes office"),
        ["organisation-founded"] = new("Thành lập tổ chức", "An organisation is established"),
        ["organisation-changed"] = new("Thay đổi tổ chức", "An organisation changes"),
        ["organisation-dissolved"] = new("Kết thúc hoạt động tổ chức", "An organisation is dissolved"),
        ["recorded"] = new(
            "Ghi thêm một dòng (đại hội, xếp loại, vắng họp …)",
            "A record is added (congress, rating, absence …)"
        ),
        ["record-changed"] = new("Sửa hoặc hủy dòng đã ghi", "A record is changed or annulled"),
    };

    private static readonly Dictionary<string, Text> Values = new()
    {
        ["from"] = new("Kể từ ngày", "From"),
        ["cell"] = new("Chi bộ", "Cell"),
        ["name"] = new("Họ và tên", "Name"),
        ["birthDate"] = new("Ngày sinh", "Date of birth"),
        ["sex"] = new("Giới tính", "Sex"),
        ["ethnicity"] = new("Dân tộc", "Ethnicity"),
        ["nextList"] = new("Danh sách tiếp theo", "Next list"),
        ["decisionNo"] = new("Số quyết định", "Decision number"),
        ["decisionDate"] = new("Ngày quyết định", "Decision date"),
        ["joinDate"] = new("Ngày kết nạp", "Date of admission"),
        ["probationEnd"] = new("Ngày hết dự bị", "Probation ends"),
        ["memberNumber"] = new("Số thẻ đảng viên", "Member number"),
        ["recordDate"] = new("Ngày lập", "Record date"),
        ["officialDate"] = new("Ngày chính thức", "Full member since"),
        ["votingFrom"] = new("Có quyền biểu quyết từ ngày", "Eligible to vote from"),
        ["helper"] = new("Người giúp đỡ", "Mentor"),
        ["state"] = new("Tình trạng mới", "New status"),
        ["mark"] = new("Tình trạng kèm theo", "Additional status"),
        ["until"] = new("Đến hết ngày", "Until"),
        ["place"] = new("Nơi đến", "Destination"),
        ["host"] = new("Chi bộ nơi sinh hoạt tạm thời", "Host cell"),
        ["role"] = new("Chức danh", "Post"),
        ["body"] = new("Tập thể", "Body"),
        ["reason"] = new("Lý do", "Reason"),
        ["rows"] = new("Danh sách người trúng cử", "Elected members"),
        ["code"] = new("Mã", "Code"),
        ["type"] = new("Loại tổ chức", "Type"),
        ["parent"] = new("Trực thuộc", "Parent organisation"),
        ["area"] = new("Khu vực", "Area"),
        ["flags"] = new("Đặc điểm", "Attributes"),
        ["successor"] = new("Tổ chức nhận", "Successor"),
        ["record"] = new("Loại ghi nhận", "Record type"),
        ["values"] = new("Nội dung", "Values"),
        ["replaces"] = new("Thay dòng mới nhất", "Replace the latest record"),
        ["which"] = new("Số của dòng", "Row number"),
        ["organisation"] = new("Tổ chức", "Organisation"),
        ["everywhere"] = new("Ở mọi tổ chức", "In all organisations"),
        ["outside"] = new("Trừ nơi có chi bộ này", "Except where this cell belongs"),
        ["beside"] = new("Người đang giữ vẫn giữ", "Keep current post holders"),
        ["beyond"] = new("Ngoài số đại hội quyết định", "In addition to the seats set by the congress"),
    };

    /// <summary>Returns the id itself for an unknown kind.</summary>
    public static Text DescribeKind(string kind) => Kinds.GetValueOrDefault(kind) ?? new(kind);

    /// <summary>Returns null for an unknown value.</summary>
    public static Text? DescribeValue(string name) =>
        Values.GetValueOrDefault(name) ?? MemberDetails.Known.FirstOrDefault(detail => detail.Id == name)?.Label;
}
