using Procedures.Api.Application.TwoPeople;

namespace Procedures.Api.Host.Operation;

/// <summary>The command "approve-request": the server's operator is the second person when no approver is left.</summary>
internal static class ServerApproval
{
    public static async Task<int> ApproveRequestAsync(
        this IServiceProvider services,
        string[] args,
        TextWriter said,
        TextWriter wrong
    )
    {
        var hasNumber = int.TryParse(
            FirstAdministrator.Value(args, "--number"),
            CultureInfo.InvariantCulture,
            out var number
        );
        if (!hasNumber || FirstAdministrator.Value(args, "--reason") is not { } reason)
        {
            await wrong.WriteLineAsync("Cách dùng / usage: approve-request --number SỐ --reason \"LÝ DO\"");
            return 2;
        }
        var result = await services.GetRequiredService<RequestCommands>().ApproveAtServerAsync(number, reason);
        if (result.Refusal is { } refusal)
        {
            await wrong.WriteLineAsync($"{refusal.Sentence.Vi} / {refusal.Sentence.En}");
            return 1;
        }
        await said.WriteLineAsync($"Đã duyệt đề nghị số {number}. / Request {number} is approved.");
        foreach (var account in result.Accounts?.People.Where(account => account.Password is not null) ?? [])
            await said.WriteLineAsync(
                $"{account.UserName}. Mật khẩu dùng một lần / one-time password: {account.Password}"
            );
        return 0;
    }
}
