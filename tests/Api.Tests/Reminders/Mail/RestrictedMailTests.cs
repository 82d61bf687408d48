using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Definitions;

namespace Procedures.Api.Tests.Reminders.Mail;

/// <summary>An email about restricted tasks reveals only that there are some.</summary>
public sealed class RestrictedMailTests
{
    private static readonly CaseId Case = new(Guid.Parse("0193f0c1-2f3a-7c44-9d11-aa55aa55aa55"));
    private static readonly MailLinks Addresses = new(
        new ConfigurationBuilder()
            .AddInMemoryCollection([new("Public:Url", "https://quytrinh.tinhuy.example")])
            .Build(),
        () => null
    );

    [Fact]
    public void A_restricted_email_has_only_a_count_a_date_and_a_link_to_the_inbox()
    {
        var mail = RestrictedContent.Compose(new RestrictedMail(new(2026, 11, 9), 1), Addresses, Language.Vietnamese);
        mail.Subject.ShouldBe("Đồng chí có 1 việc cần xử lý");
        mail.ToPlainText()
            .ShouldBe(
                """
                Thứ Hai 09/11/2026

                Đồng chí có 1 việc cần xử lý.

                Mở Việc của tôi: https://quytrinh.tinhuy.example/work

                --
                Nội dung chỉ xem được sau khi đăng nhập. Thư này chỉ đếm những việc không được nêu qua thư; các thư khác không tính những việc ấy.

                """
            );
    }

    [Fact]
    public void The_id_of_a_restricted_email_hides_the_case_and_stays_the_same_on_retry()
    {
        var secret = Mail(1, Confidentiality.C);
        var open = Mail(1, Confidentiality.B);
        Addresses.MessageIdOf(open).ShouldContain(Case.ToString());
        Addresses.MessageIdOf(secret).ShouldNotContain(Case.ToString()[..8]);
        MailMessage.IsMessageId(Addresses.MessageIdOf(secret)).ShouldBeTrue();
        Addresses.MessageIdOf(secret).ShouldBe(Addresses.MessageIdOf(secret with { Attempts = 3 }));
        Addresses.MessageIdOf(secret).ShouldNotBe(Addresses.MessageIdOf(Mail(2, Confidentiality.C)));
    }

    private static OutboxMail Mail(int entry, Confidentiality @class) =>
        new(
            entry,
            $"{Case}/{entry}.0/17",
            MailKinds.Notice,
            Case,
            @class,
            new PersonId(17),
            "Trần Thị Bình",
            "binh@tinhuy.example",
            entry,
            null,
            default,
            0,
            null,
            "queued",
            null
        );
}
