using Npgsql;

namespace Procedures.Api.Storage.Database;

/// <summary>Makes sure that the database exists and can hold Vietnamese text.</summary>
internal static class PostgresDatabase
{
    private const string Encoding = "UTF8";

    /// <summary>Creates the database as UTF-8, because the server's default may be another encoding.</summary>
    public static async Task CreateAsync(string connectionString, CancellationToken cancel)
    {
        var settings = new NpgsqlConnectionStringBuilder(PostgresSettings.ForCreation(connectionString));
        using var names = new NpgsqlCommandBuilder();
        var name = names.QuoteIdentifier(settings.Database ?? settings.Username ?? Environment.UserName);
        settings.Database = "postgres";
        await using var server = new NpgsqlConnection(settings.ConnectionString);
        await server.OpenAsync(cancel);
        await using var create = new NpgsqlCommand(
            $"create database {name} encoding '{Encoding}' template template0",
            server
        );
        try
        {
            await create.ExecuteNonQueryAsync(cancel);
        }
        catch (PostgresException duplicate)
            when (duplicate.SqlState is PostgresErrorCodes.DuplicateDatabase or PostgresErrorCodes.UniqueViolation)
        {
            // another host has created it first
        }
    }

    public static async Task RequireUnicodeAsync(NpgsqlConnection connection, CancellationToken cancel)
    {
        await using var show = new NpgsqlCommand("show server_encoding", connection);
        var found = (string?)await show.ExecuteScalarAsync(cancel);
        if (found == Encoding)
            return;
        var createdb =
            $"createdb --owner {connection.UserName} --encoding {Encoding} --locale C.UTF-8 --template template0 {connection.Database}_utf8";
        throw new ConfigurationFaultException(
            $"Database:Postgres: cơ sở dữ liệu dùng bảng mã {found}, cần {Encoding}. Đề nghị tạo cơ sở dữ liệu khác rồi ghi tên vào Database=…: {createdb}",
            $"Database:Postgres: the database uses {found} encoding, but {Encoding} is required. "
                + $"Create a new database and specify it in Database=…: {createdb}"
        );
    }
}
