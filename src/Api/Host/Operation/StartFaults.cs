using System.Net.Sockets;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Connections;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Options;
using Npgsql;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Application.Reminders.Mail.Smtp;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Operation.Encryption;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// Explains a failed start in a sentence that names the setting, instead of a stack trace.
/// Options with ValidateOnStart are checked here too, so their validation messages must say what to write.
/// </summary>
internal static partial class StartFaults
{
    /// <summary>Validates the settings before the host opens the database or listens on a port.</summary>
    /// <param name="isServer">false for a command that runs beside a working host and does not listen</param>
    public static async Task CheckSettingsAsync(this WebApplication app, bool isServer)
    {
        foreach (var validator in app.Services.GetServices<IAsyncStartupValidator>())
            await validator.ValidateAsync(CancellationToken.None);
        if (isServer)
            ListeningAddresses.Check(app.Configuration);
        CheckPostgres(app.Configuration["Database:Postgres"]);
        // report an invalid key at the start, not in the night when it is needed
        app.Services.GetService<BackupKey>();
        app.Services.GetService<DatabaseKey>();
        app.Services.GetService<SigningRoots>();
        if (isServer)
            app.Services.GetService<SiteCertificate>();
    }

    private static void CheckPostgres(string? connection)
    {
        if (string.IsNullOrEmpty(connection))
            return;
        try
        {
            if (new NpgsqlConnectionStringBuilder(connection).Host is { Length: > 0 })
                return;
        }
        catch (Exception exception) when (exception is ArgumentException or FormatException)
        {
            // reported below, without the connection string, which contains a password
        }
        throw new ConfigurationFaultException(
            "Database:Postgres: đề nghị ghi như Host=localhost;Database=procedures;Username=procedures;Password=….",
            "Database:Postgres: use the format Host=localhost;Database=procedures;Username=procedures;Password=…."
        );
    }

    /// <summary>Returns advice for the operator. Returns null if the fault is a bug of ours, whose stack trace is needed.</summary>
    public static string? MessageOf(Exception fault) =>
        fault switch
        {
            ConfigurationFaultException => fault.Message,
            OptionsValidationException options => string.Join('\n', options.Failures),
            AggregateException aggregate when aggregate.InnerExceptions.All(inner => MessageOf(inner) is not null) =>
                string.Join('\n', aggregate.InnerExceptions.Select(MessageOf)),
            InvalidOperationException when ConversionError().Match(fault.Message) is { Success: true } value =>
                InvalidValueMessage(value.Groups["value"].Value, value.Groups["key"].Value, value.Groups["type"].Value),
            InvalidDataException
                when fault.Message.StartsWith("Failed to load configuration", StringComparison.Ordinal) => Bilingual(
                $"Không đọc được tệp cấu hình: {fault.InnerException?.Message}",
                $"The settings file cannot be read: {fault.InnerException?.Message} {fault.Message}"
            ),
            _ when DatabaseFaults.IsOutcomeUnknown(fault) => Bilingual(
                "Database:Postgres: cơ sở dữ liệu chưa xác nhận lần ghi vừa rồi, nên chưa rõ đã ghi hay chưa. Đề nghị chạy “procedures doctor”.",
                "Database:Postgres: the database did not confirm a commit, so it may not have been saved. Run “procedures doctor”."
            ),
            NpgsqlException or SocketException when PostgresMessage(fault) is { } sentence => sentence,
            SqliteException sqlite => SqliteMessage(sqlite),
            IOException when fault.InnerException is AddressInUseException => ListeningAddresses.PortInUseMessage(
                fault.Message
            ),
            _ when fault.InnerException is { } inner => MessageOf(inner),
            _ => null,
        };

    internal static string Bilingual(string vi, string en) => $"{vi}\n{en}";

    private static string InvalidValueMessage(string value, string key, string type)
    {
        var example = type switch
        {
            "System.Boolean" => "true / false",
            "System.Int32" or "System.Int64" => "123",
            "System.TimeSpan" => "00:01:00",
            _ when typeof(SmtpOptions).Assembly.GetType(type) is { IsEnum: true } names => string.Join(
                " / ",
                Enum.GetNames(names)
            ),
            _ => type,
        };
        return Bilingual(
            $"{key} không nhận giá trị “{value}”; đề nghị ghi: {example}.",
            $"{key} does not accept '{value}'; use: {example}."
        );
    }

    // PostgreSQL's messages are safe to print: they may name the user or the database, but never the password.
    private static string? PostgresMessage(Exception fault) =>
        (DatabaseFaults.ServerErrorIn(fault) ?? fault) switch
        {
            PostgresException
            {
                SqlState: PostgresErrorCodes.InvalidPassword or PostgresErrorCodes.InvalidAuthorizationSpecification
            } error => Bilingual(
                $"Database:Postgres: máy chủ từ chối đăng nhập ({error.MessageText}). Đề nghị sửa Username=…;Password=….",
                $"Database:Postgres: authentication failed ({error.MessageText}). Check Username=…;Password=…."
            ),
            PostgresException
            {
                SqlState: PostgresErrorCodes.InvalidCatalogName or PostgresErrorCodes.InsufficientPrivilege
            } error => Bilingual(
                $"Database:Postgres: {error.MessageText}. Đề nghị tạo cơ sở dữ liệu cho người dùng này (createdb --owner …).",
                $"Database:Postgres: {error.MessageText}. Create the database for this user (createdb --owner …)."
            ),
            PostgresException other => Bilingual(
                $"Database:Postgres: máy chủ trả lời {other.SqlState}: {other.MessageText}.",
                $"Database:Postgres: the server returned {other.SqlState}: {other.MessageText}."
            ),
            NpgsqlException when IsWithoutTls(fault) => Bilingual(
                "Database:Postgres: máy chủ PostgreSQL không nhận kết nối mã hóa. Đề nghị đặt ssl = on ở đó (docs/reference/server/installation.md#postgresql).",
                "Database:Postgres: the PostgreSQL server accepts no encrypted connections. Set ssl = on there (docs/reference/server/installation.md#postgresql)."
            ),
            NpgsqlException => Bilingual(
                $"Database:Postgres: cơ sở dữ liệu không trả lời ({fault.Message}). Đề nghị kiểm tra Host=…;Port=… và máy chủ PostgreSQL.",
                $"Database:Postgres: the database is not responding ({fault.Message}). Check Host=…;Port=… and that PostgreSQL is running."
            ),
            _ => null,
        };

    /// <summary>
    /// Checks whether the server accepts no TLS. Npgsql has no error code for this, so the message is compared.
    /// </summary>
    public static bool IsWithoutTls(Exception fault) =>
        fault.Message.Contains("No SSL enabled connection", StringComparison.Ordinal)
        || fault.InnerException is { } inner && IsWithoutTls(inner);

    private static string SqliteMessage(SqliteException fault) =>
        fault.SqliteErrorCode switch
        {
            // SQLite's result codes: READONLY, CANTOPEN; CORRUPT, NOTADB; FULL; BUSY, LOCKED
            8 or 14 => Bilingual(
                "Database:Sqlite: không mở được tệp để ghi. Đề nghị ghi tên tệp trong thư mục mà người dùng này ghi được.",
                "Database:Sqlite: the file cannot be opened for writing. Choose a folder that this user can write to."
            ),
            11 or 26 => Bilingual(
                "Database:Sqlite: tệp này không phải cơ sở dữ liệu, hoặc đã hỏng. Đề nghị ghi đúng tên tệp, hoặc khôi phục từ bản sao lưu.",
                "Database:Sqlite: this file is damaged or is not a database. Check the path, or restore a backup."
            ),
            13 => Bilingual("Database:Sqlite: ổ đĩa đã đầy.", "Database:Sqlite: the disk is full."),
            5 or 6 => Bilingual(
                "Database:Sqlite: một chương trình khác đang giữ tệp này.",
                "Database:Sqlite: another program has locked this file."
            ),
            _ => Bilingual($"Database:Sqlite: {fault.Message}", $"Database:Sqlite: {fault.Message}"),
        };

    [GeneratedRegex(
        "Failed to convert configuration value '(?<value>.*)' at '(?<key>[^']+)' to type '(?<type>[^']+)'",
        RegexOptions.Singleline
    )]
    private static partial Regex ConversionError();
}
